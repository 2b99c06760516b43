/** Turns the ledger's histograms into the dots of the memory chart, and the rows of its table. */

import { scaleSymlog } from "d3-scale";
import type { MemorySeries, MemoryStats } from "../../../../app/services/memory/memory.ts";
import { type MemoryTier, memoryTiers } from "../../../../worker/protocol.ts";
import { dayMs } from "../../../context/time.ts";
import { roundUp } from "../base/round-up.ts";

export interface Dot {
  /** From 0 for the start of the axis to 1 for the present. */
  readonly x: number;
  /** From 0 to 1. It has no meaning, and only keeps dots apart. */
  readonly y: number;
  readonly isForgotten: boolean;
}

export interface ChartRow {
  readonly tier: MemoryTier;
  readonly dots: readonly Dot[];
}

export interface ChartLayout {
  /** A row's last filled and last hollow dot may stand for fewer events. */
  readonly eventsPerDot: number;
  /** What is forgotten first comes first. */
  readonly rows: readonly ChartRow[];
  readonly ticks: readonly { readonly ageMs: number; readonly x: number }[];
}

export interface MemoryTotals {
  readonly remembered: number;
  readonly forgotten: number;
}

export const maxDotsPerRow = 100;
const minuteMs = 60_000;
const maxAgeMs = 3650 * dayMs;
/** The axis is about linear up to this age. */
const linearAgeMs = 30_000;
const roundAgesMs = [
  ...[0.25, 0.5, 1, 2, 3, 5, 10, 15, 30, 60, 120, 180, 360, 720].map(
    (minutes) => minutes * minuteMs,
  ),
  ...[1, 2, 3, 7, 14, 30, 90, 365].map((days) => days * dayMs),
  maxAgeMs,
];
/** Multiples of the golden ratio, modulo 1, are spread evenly however many there are. */
const goldenRatio = (1 + Math.sqrt(5)) / 2;

/** The axis is logarithmic, because pings last for minutes and checkpoints for months. */
export function layOutChart({ series, atMs }: MemoryStats): ChartLayout {
  const oldestMs = Math.max(minuteMs, ...bucketsOf(series).map(({ fromMs }) => atMs - fromMs));
  const spanMs = roundAgesMs.find((ageMs) => ageMs >= oldestMs) ?? maxAgeMs;
  const scale = scaleSymlog([spanMs, 0], [0, 1]).constant(linearAgeMs).clamp(true);
  const middle = roundAgesMs.filter((ageMs) => Math.abs(scale(ageMs) - 0.55) < 0.13).slice(0, 1);
  const maxCount = Math.max(...memoryTiers.map((tier) => countOf(inTier(series, tier))));
  const eventsPerDot = roundUp(maxCount / maxDotsPerRow);
  const rows = memoryTiers.map((tier): ChartRow => {
    // The oldest events are usually forgotten first. In this order, their dots keep their index.
    const dots = [true, false].flatMap((isForgotten) =>
      sampleTimes(
        inTier(series, tier).filter((one) => isRemembered(one) !== isForgotten),
        eventsPerDot,
      ).map((timeMs) => ({ x: scale(atMs - timeMs), isForgotten })),
    );
    return {
      tier,
      dots: dots.map((dot, index) => ({ ...dot, y: (0.5 + index * goldenRatio) % 1 })),
    };
  });
  return {
    eventsPerDot,
    rows,
    ticks: [spanMs, ...middle, 0].map((ageMs) => ({ ageMs, x: scale(ageMs) })),
  };
}

export function totalsOf(series: readonly MemorySeries[]): MemoryTotals {
  const remembered = countOf(series.filter(isRemembered));
  return { remembered, forgotten: countOf(series) - remembered };
}

export type TableRow = ReturnType<typeof tableRowsOf>[number];

/** Returns one row for each tier, in the order of the chart. */
export const tableRowsOf = ({ series, atMs }: MemoryStats) =>
  memoryTiers.map((tier) => {
    const inRow = inTier(series, tier);
    return {
      tier,
      ...totalsOf(inRow),
      rememberedAges: ageRangeOf(inRow.filter(isRemembered), atMs),
      forgottenAges: ageRangeOf(
        inRow.filter((one) => !isRemembered(one)),
        atMs,
      ),
    };
  });

const inTier = (series: readonly MemorySeries[], tier: MemoryTier) =>
  series.filter((one) => one.tier === tier);
const isRemembered = ({ fate }: MemorySeries): boolean => fate === "remembered";
const bucketsOf = (series: readonly MemorySeries[]) => series.flatMap(({ buckets }) => buckets);
const countOf = (series: readonly MemorySeries[]): number =>
  bucketsOf(series).reduce((sum, { count }) => sum + count, 0);

/** Estimates the ages from the middle of each bucket. Both are 0 if there are no events. */
function ageRangeOf(series: readonly MemorySeries[], nowMs: number) {
  const ages = bucketsOf(series).map(({ fromMs, toMs }) =>
    Math.max(0, nowMs - (fromMs + toMs) / 2),
  );
  const oldestMs = Math.max(0, ...ages);
  return { newestMs: Math.min(oldestMs, ...ages), oldestMs };
}

/** Returns the time of every `step`th event, oldest first. A bucket's events are spread evenly. */
function sampleTimes(series: readonly MemorySeries[], step: number): readonly number[] {
  const times: number[] = [];
  let next = 0;
  for (const { fromMs, toMs, count } of bucketsOf(series).sort((a, b) => a.fromMs - b.fromMs)) {
    for (; next < count; next += step)
      times.push(fromMs + ((next + 0.5) / count) * (toMs - fromMs));
    next -= count;
  }
  return times;
}
