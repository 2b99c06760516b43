import { expect, test } from "vitest";
import { receiverCount, roundPauseMs } from "./gossip.ts";

test("talkative naras send a zine every 30 s, quiet ones every 5 min", () => {
  expect([100, 99, 50, 1, 0].map(roundPauseMs)).toEqual([
    30_000, 32_000, 165_000, 297_000, 300_000,
  ]);
});

test("three to five naras get it, one or two with short memory", () => {
  const fractions = [0, 0.34, 0.67, 0.999];
  expect(fractions.map((fraction) => receiverCount(false, fraction))).toEqual([3, 4, 5, 5]);
  expect(fractions.map((fraction) => receiverCount(true, fraction))).toEqual([1, 1, 2, 2]);
});
