import { expect, test } from "vitest";
import type { MemorySeries } from "../../../../app/services/memory/memory.ts";
import { layOutChart, maxDotsPerRow, tableRowsOf } from "./memory-model.ts";

const atMs = Date.UTC(2026, 0, 1);
const pings = (fate: MemorySeries["fate"], count: number, ageMs: number): MemorySeries => ({
  tier: "ping",
  fate,
  buckets: [{ fromMs: atMs - ageMs - 1000, toMs: atMs - ageMs + 1000, count }],
});
const statsOf = (...series: MemorySeries[]) => ({ atMs, series, isPartial: false });
const rowOf = (...series: MemorySeries[]) => {
  const { rows, eventsPerDot } = layOutChart(statsOf(...series));
  return { eventsPerDot, dots: rows.flatMap(({ dots }) => dots) };
};

test("few events get one dot each, ordered by age", () => {
  const { dots, eventsPerDot } = rowOf(pings("remembered", 2, 5000), pings("capacity", 1, 50_000));
  expect(eventsPerDot).toBe(1);
  expect(dots.toSorted((a, b) => a.x - b.x).map((dot) => dot.isForgotten)).toEqual([
    true,
    false,
    false,
  ]);
});

test("many events share dots, and a single loss stays visible", () => {
  const { dots, eventsPerDot } = rowOf(pings("remembered", 80_000, 5000), pings("removed", 1, 0));
  expect(eventsPerDot).toBe(1000);
  expect(dots.length).toBeLessThan(maxDotsPerRow);
  expect(dots.filter((dot) => dot.isForgotten)).toHaveLength(1);
});

test("events from 1970 and from the future stay on the axis", () => {
  const { dots } = rowOf(pings("capacity", 1, atMs), pings("remembered", 1, -60_000));
  expect(dots.map(({ x }) => x)).toEqual([0, 1]);
});

test("the table has the counts, the ages and the reasons, the most frequent first", () => {
  const stats = statsOf(
    pings("remembered", 5, 0),
    pings("capacity", 1, 9000),
    pings("removed", 3, 4000),
  );
  expect(tableRowsOf(stats).filter(({ tier }) => tier === "ping")).toMatchObject([
    {
      remembered: 5,
      forgotten: 4,
      forgottenAges: { newestMs: 4000, oldestMs: 9000 },
      reasons: [{ reason: "removed" }, { reason: "capacity" }],
    },
  ]);
});

test("an old event leaves room for the last ten minutes", () => {
  const { dots } = rowOf(pings("capacity", 1, 600_000), pings("remembered", 1, 20 * 86_400_000));
  expect(dots[0]?.x).toBeLessThan(0.75);
});
