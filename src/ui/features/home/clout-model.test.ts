import fc from "fast-check";
import { expect, test } from "vitest";
import type { CloutOpinion } from "../../../app/view/view.ts";
import { chooseCloutAction, cloutStateOf, findExtremes } from "./clout-model.ts";

const opinion = (name: string, points: number, more?: Partial<CloutOpinion>): CloutOpinion => ({
  name,
  points,
  isGuess: false,
  cause: "postcard",
  ignores: undefined,
  ...more,
});
const [lumi, fen, guess] = [
  opinion("lumi", 6.7),
  opinion("fen", 1.9),
  opinion("ben", 9, { isGuess: true }),
];

test("estimates count only if fewer than two opinions are reported", () => {
  expect(findExtremes([guess, lumi, fen])).toEqual([lumi, fen]);
  expect(findExtremes([guess, fen])).toEqual([guess, fen]);
  expect(findExtremes([])).toEqual([]);
});

test("nobody is last if all opinions look the same", () => {
  expect(findExtremes([lumi, opinion("oda", 6.68)])).toEqual([lumi]);
});

test("any figure is shown, and is marked unless it is current and the nara is connected", () => {
  const points = fc.oneof(fc.constant(0), fc.double({ min: -50, max: 50, noNaN: true }));
  const clout = fc.record({ points, countedAtMs: fc.nat(), isCurrent: fc.boolean() });
  fc.assert(
    fc.property(clout, fc.boolean(), (given, isCutOff) => {
      const isMarked = isCutOff || !given.isCurrent;
      expect(cloutStateOf(given, isCutOff)).toBe(isMarked ? "lastKnown" : "current");
    }),
    { seed: 1 },
  );
});

test("without a figure, the card says why", () => {
  expect([cloutStateOf(null, false), cloutStateOf(null, true)]).toEqual(["counting", "offline"]);
});

const attentive = { agreeableness: 50, sociability: 50, chill: 50 };
const personalities = {
  attentive,
  chill: { ...attentive, chill: 90 },
  shy: { ...attentive, sociability: 10 },
};

test.each([
  ["chill", ["shy"], true, { type: "postcard", objection: undefined }],
  ["shy", ["chill"], true, { type: "postcard", objection: "sociability" }],
  ["chill", ["shy", "attentive"], false, { type: "tease", name: "attentive", objection: "chill" }],
  ["attentive", ["chill"], false, { type: "tease", name: "chill", objection: undefined }],
  ["shy", ["shy"], true, { type: "invite" }],
  ["attentive", [], true, { type: "invite" }],
] as const)("a %s nara among %j (mesh: %s) is offered %o", (own, names, hasMesh, action) => {
  const awake = names.map((name) => ({ name, personality: personalities[name] }));
  expect(chooseCloutAction(personalities[own], awake, hasMesh)).toMatchObject(action);
});
