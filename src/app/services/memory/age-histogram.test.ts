import fc from "fast-check";
import { expect, test } from "vitest";
import { createAgeHistogram } from "./age-histogram.ts";

const startMs = Date.UTC(2026, 0, 1);

test("counts stay exact while buckets merge, even if the clock jumps back", () => {
  const time = fc.integer({ min: startMs, max: startMs + 1e8 });
  fc.assert(
    fc.property(fc.array(fc.tuple(time, time)), (steps) => {
      const histogram = createAgeHistogram();
      for (const [atMs, nowMs] of steps) histogram.count(atMs, 1, nowMs);
      for (const { fromMs, toMs, count } of histogram.buckets())
        expect(steps.filter(([atMs]) => atMs >= fromMs && atMs < toMs)).toHaveLength(count);
      for (const [atMs, nowMs] of steps) histogram.count(atMs, -1, nowMs + 1e7);
      expect(histogram.buckets()).toEqual([]);
    }),
  );
});

test("a day of events fits into 100 buckets", () => {
  const histogram = createAgeHistogram();
  for (let atMs = startMs; atMs < startMs + 86_400_000; atMs += 2000)
    histogram.count(atMs, 1, atMs);
  expect(histogram.buckets().length).toBeLessThan(100);
});
