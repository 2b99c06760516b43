import { expect, test } from "vitest";
import { gossipIntervalMs, receiverCount } from "./gossip.ts";

test("the gossip interval ranges from 30 s for the chattiest nara to 5 min for the quietest", () => {
  expect([100, 99, 50, 1, 0].map(gossipIntervalMs)).toEqual([
    30_000, 32_000, 165_000, 297_000, 300_000,
  ]);
});

test("a zine goes to three to five peers, or to one or two in short memory mode", () => {
  const fractions = [0, 0.34, 0.67, 0.999];
  expect(fractions.map((fraction) => receiverCount(false, fraction))).toEqual([3, 4, 5, 5]);
  expect(fractions.map((fraction) => receiverCount(true, fraction))).toEqual([1, 1, 2, 2]);
});
