import fc from "fast-check";
import { expect, test } from "vitest";
import { createBestOf } from "./sample.ts";

test("it keeps the same items as sorting", () => {
  fc.assert(
    fc.property(
      // 0 and -0 are the same score, but `toEqual` tells them apart. Adding 0 turns -0 into 0.
      fc.array(fc.double({ noNaN: true }).map((score) => score + 0)),
      fc.integer({ min: 0, max: 12 }),
      fc.integer({ min: 0, max: 12 }),
      (scores, size, count) => {
        const best = createBestOf<number>(size);
        for (const score of scores) best.offer(score, score);
        const sorted = scores.toSorted((a, b) => b - a).slice(0, Math.min(size, count));
        expect([...best.best(count)].sort((a, b) => b - a)).toEqual(sorted);
      },
    ),
  );
});

test("it keeps everything until it is full, then only items that are better than its worst", () => {
  const best = createBestOf<string>(2);
  expect(best.wants(Number.NEGATIVE_INFINITY)).toBe(true);
  best.offer("a", 3);
  best.offer("b", 5);
  expect([best.wants(3), best.wants(3.1)]).toEqual([false, true]);
  expect(createBestOf(0).wants(1)).toBe(false);
});
