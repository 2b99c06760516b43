import { expect, test } from "vitest";
import type { CloutOpinion } from "../../../app/view/view.ts";
import { findExtremes } from "./extreme-opinions.ts";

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
