/** Where a nara's clout is going, and why: what Home's card shows beside the figure. */

import * as v from "valibot";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import { sumPoints } from "../../../nara/projections/clout-limits.ts";
import { tenthsOf } from "../../base/rounding.ts";
import { dayMs } from "../../gate/days.ts";
import { cloutCauses, cloutTopics, findMainCause, topicOf } from "./clout-reasons.ts";
import { createSeries, maxChartDays, type SeriesDeps } from "./clout-series.ts";

/** A figure of clout, and when it was counted. */
export interface CloutCount {
  readonly points: number;
  readonly countedAtMs: number;
}

export const cloutTrend = v.object({
  /** The points at even intervals of up to a week. The last is the figure. */
  line: v.array(v.number()),
  change: v.optional(
    v.object({
      since: v.object({ points: v.number(), countedAtMs: v.number() }),
      /** `earlier`: older events count for more, because a limit has risen. */
      why: v.picklist([...cloutCauses, "fading", "earlier"]),
    }),
  ),
});
export type CloutTrend = v.InferOutput<typeof cloutTrend>;

const lineDays = 7;
const lineSteps = 28;

/**
 * Returns the trend that leads to the count `now`, or undefined if there is none to show. The change
 * is that since the last visit, if the chart reaches back to it, or else that of the last day.
 */
export function findTrend(
  now: CloutCount,
  lastVisitMs: number | undefined,
  nara: SeriesDeps,
): CloutTrend | undefined {
  const { termsAt, pointsAt, knownFromMs } = createSeries(nara.me.name, nara);
  const endMs = now.countedAtMs;
  const fromMs = Math.max(knownFromMs, endMs - lineDays * dayMs);
  if (fromMs >= endMs) return undefined;
  const earlier = Array.from({ length: lineSteps }, (_, step) =>
    pointsAt(fromMs + ((endMs - fromMs) * step) / lineSteps),
  );
  const line = [...earlier, now.points].map((points) => tenthsOf(points) / 10);

  const chartFromMs = Math.max(knownFromMs, endMs - (maxChartDays - 2) * dayMs);
  const since = [lastVisitMs ?? Number.NEGATIVE_INFINITY, endMs - dayMs]
    .filter((atMs) => atMs >= chartFromMs)
    .map((atMs) => ({ points: pointsAt(atMs), countedAtMs: atMs }))
    .find(({ points }) => tenthsOf(points) !== tenthsOf(now.points));
  if (!since) return line.some(Boolean) ? { line } : undefined;

  // What the later events add is the difference from a replay without them. Time did the rest.
  const all = termsAt(endMs);
  const old = termsAt(endMs, ({ tsNs }) => msOf(tsNs) <= since.countedAtMs);
  const deeds = cloutTopics.map((topic) => {
    const sum = (terms: typeof all) => sumPoints(terms.filter((term) => topicOf(term) === topic));
    return { topic, points: sum(all) - sum(old) };
  });
  const change = (tenthsOf(now.points) - tenthsOf(since.points)) / 10;
  const cause = findMainCause([...deeds, { topic: "unseen", points: change - sumPoints(deeds) }]);
  const byTime = change < 0 || since.points < 0 ? "fading" : "earlier";
  return { line, change: { since, why: cause === "unseen" ? byTime : cause } };
}
