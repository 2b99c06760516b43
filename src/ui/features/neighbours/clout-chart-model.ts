/** Lays out the chart of a nara's clout. Positions are percentages, from the top left. */

import { tenthsOf } from "../../../app/base/rounding.ts";
import { dayMs, toWholeDay } from "../../../app/gate/days.ts";
import type { CloutMoment, CloutScore } from "../../../app/view/view.ts";
import { median } from "../../../shared/median.ts";

export interface Spot {
  readonly x: number;
  readonly y: number;
}

/** A chart of a first visit still needs a width. */
const minSpanMs = 60_000;
/** The share of the width that is left before the first moment. */
const leadIn = 0.03;

/**
 * @param moments oldest first, and never empty
 * @param medians the village's median at some of the moments, by time
 */
export function layOutChart(moments: readonly CloutMoment[], medians: ReadonlyMap<number, number>) {
  const endMs = moments.at(-1)?.atMs ?? 0;
  const spanMs = Math.max(minSpanMs, endMs - (moments[0]?.atMs ?? 0)) * (1 + leadIn);
  // A deed is a step. Nothing is known before the first moment, so that one has none.
  const corners = moments.flatMap(({ atMs, points, deed }, index) => [
    ...(deed && index > 0 ? [{ atMs, points: points - deed.change }] : []),
    { atMs, points },
  ]);
  const values = [...corners.map(({ points }) => points), ...medians.values()];
  const [low, high] = [Math.floor(Math.min(0, ...values)), Math.ceil(Math.max(1, ...values))];
  const xOf = (atMs: number): number => Math.max(0, 100 - (100 * (endMs - atMs)) / spanMs);
  const yOf = (points: number): number => (100 * (high - points)) / (high - low);
  const spotOf = ({ atMs, points }: CloutMoment): Spot => ({ x: xOf(atMs), y: yOf(points) });
  return {
    spots: moments.map(spotOf),
    line: corners.map(spotOf),
    median: [...medians].map(([atMs, points]) => spotOf({ atMs, points })),
    levels: [...new Set([high, 0, low])].map((points) => ({ points, y: yOf(points) })),
    zeroY: yOf(0),
    /** The columns of the days, each with the index of its last moment. */
    days: moments.flatMap(({ atMs, deed }, index) => {
      const x = xOf(toWholeDay(atMs));
      return deed ? [] : { atMs, index, x, width: xOf(atMs) - x };
    }),
    isOverAWeek: spanMs > 8 * dayMs,
  };
}

/**
 * Returns the index of the moment that a tap means: the nearest deed within reach, or else the end
 * of the tapped day. A tap below the plot is on the name of a day.
 *
 * @param size the plot's size in pixels
 */
export function findTapped(
  moments: readonly CloutMoment[],
  { spots, days }: ReturnType<typeof layOutChart>,
  tap: Spot,
  size: { readonly width: number; readonly height: number },
): number {
  const reachPx = 16;
  const [nearest] = spots
    .map(({ x, y }, index) => ({
      index,
      px: Math.hypot((x - tap.x) * size.width, (y - tap.y) * size.height) / 100,
    }))
    .filter(({ index, px }) => moments[index]?.deed && px <= reachPx && tap.y <= 105)
    .sort((a, b) => a.px - b.px);
  return (nearest ?? days.findLast(({ x }) => x <= tap.x) ?? days[0])?.index ?? 0;
}

/** Returns the median, if there is more than one person, and the clout of any is remembered. */
export function medianOf(people: readonly CloutScore[]): number | undefined {
  const all = people.map(({ points }) => points);
  return all.length < 2 || all.every((points) => points === 0) ? undefined : median(all);
}

/** Returns those with the most clout, if they have any. `people` has the highest first. */
export const leadersOf = (people: readonly CloutScore[]): readonly CloutScore[] =>
  people.filter(
    ({ points }) => tenthsOf(points) > 0 && tenthsOf(points) === tenthsOf(people[0]?.points ?? 0),
  );
