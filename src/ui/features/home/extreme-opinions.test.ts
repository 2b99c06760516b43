import { expect, test } from "vitest";
import type { CloutOpinion } from "../../../app/view/view.ts";
import { findExtremes } from "./extreme-opinions.ts";

const opinion = (name: string, points: number, more?: Partial<CloutOpinion>): CloutOpinion => ({
  name,
  points,
  isGuess: false,
  expected: points,
  topTopic: "postcard",
  ignores: undefined,
  ...more,
});
const [lumi, fen, guess] = [
  opinion("lumi", 6.7),
  opinion("fen", 1.9),
  opinion("ben", 9, { isGuess: true }),
];

test("estimates count only if fewer than two opinions are reported", () => {
  expect(findExtremes([guess, lumi, fen])).toMatchObject({ most: lumi, least: fen });
  expect(findExtremes([guess, fen])).toMatchObject({ most: guess, least: fen });
  expect(findExtremes([])).toBeUndefined();
});

test("opinions that look the same are tied, and nobody is last if all agree", () => {
  const oda = opinion("oda", 6.68);
  expect(findExtremes([lumi, oda, fen])).toMatchObject({ most: { ties: 1 }, least: { ties: 0 } });
  expect(findExtremes([lumi, oda])).toEqual({ most: expect.objectContaining({ ties: 1 }) });
});

test.each<[string, Partial<CloutOpinion>]>([
  ["ignores-postcard", { ignores: "postcard" }],
  ["strict", {}],
  ["uninformed", { expected: 6.5 }],
  ["unamused", { expected: 6.5, topTopic: "tease" }],
  ["displeased", { expected: 6.5, points: -1 }],
])("the lowest opinion is explained as %s", (reason, more) => {
  expect(findExtremes([lumi, { ...fen, ...more }])?.least?.reason).toBe(reason);
});
