import { expect, test } from "vitest";
import type { CloutOpinion } from "../../../app/view/view.ts";
import { chooseCloutAction, findExtremes, knownClout } from "./clout-model.ts";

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

test.each([
  [5, "current", "online", true],
  [5, "current", "offline", true],
  [5, "cached", "online", true],
  [5, "cached", "offline", false],
  [0, "current", "online", true],
  [0, "current", "offline", false],
  [0, "cached", "online", false],
])("whether %d points that are %s are known while %s is %s", (points, age, link, isKnown) => {
  const clout = { points, countedAtMs: 1, isCurrent: age === "current" };
  expect(knownClout(clout, link === "offline")).toBe(isKnown ? clout : undefined);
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
