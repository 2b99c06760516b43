/** Where a nara's clout is going, and why: what Home's card shows beside the figure. */

import * as v from "valibot";
import { sumPoints } from "../../../nara/projections/clout-limits.ts";
import type { ReaderDeps } from "../../../nara/runtime/service.ts";
import { tenthsOf } from "../../base/rounding.ts";
import { dayMs } from "../../gate/days.ts";
import { cloutCauses, cloutTopics, findMainCause, topicOf } from "./clout-reasons.ts";

export type TrendDeps = ReaderDeps<"lives" | "projections">;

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
      /** `earlier`: what happened before then counts for more, because a limit rose or news came late. */
      why: v.picklist([...cloutCauses, "fading", "earlier"]),
    }),
  ),
});
export type CloutTrend = v.InferOutput<typeof cloutTrend>;

const lineDays = 7;
const lineSteps = 28;

export const toSeconds = (atMs: number): number => Math.floor(atMs / 1000);

/**
 * Replays a nara's clout. It is known only from the earliest event that is remembered, because
 * nothing says how much has been forgotten. But a nara that was born that day has started from 0.
 */
export function createReplay(name: string, { lives, projections }: TrendDeps) {
  const termsAt = projections.clout.replayOf(name);
  const firstS = termsAt(Number.POSITIVE_INFINITY)
    .flatMap(({ timesS }) => timesS)
    .reduce((a, b) => Math.min(a, b), Number.POSITIVE_INFINITY);
  const isFromBirth = firstS * 1000 - lives.summaryOf(name).startMs < dayMs;
  return {
    termsAt,
    pointsAt: (atMs: number): number => sumPoints(termsAt(toSeconds(atMs))),
    /** Infinite if no event is remembered. */
    knownFromMs: (firstS - Number(isFromBirth)) * 1000,
  };
}

/**
 * Returns the trend that leads to the count `now`, or undefined if there is none to show. The change
 * is that since the last visit, or else that of the last day.
 */
export function findTrend(
  now: CloutCount,
  lastVisit: CloutCount | undefined,
  nara: TrendDeps,
): CloutTrend | undefined {
  const { termsAt, pointsAt, knownFromMs } = createReplay(nara.me.name, nara);
  const endMs = now.countedAtMs;
  const fromMs = Math.max(knownFromMs, endMs - lineDays * dayMs);
  if (fromMs >= endMs) return undefined;
  const earlier = Array.from({ length: lineSteps }, (_, step) =>
    pointsAt(fromMs + ((endMs - fromMs) * step) / lineSteps),
  );
  const line = [...earlier, now.points].map((points) => tenthsOf(points) / 10);

  const dayAgoMs = endMs - dayMs;
  const dayAgo = dayAgoMs >= fromMs && { points: pointsAt(dayAgoMs), countedAtMs: dayAgoMs };
  const since = [lastVisit, dayAgo].find(
    (count) => count && tenthsOf(count.points) !== tenthsOf(now.points),
  );
  if (!since) return line.some(Boolean) ? { line } : undefined;

  // What the later events add is the difference from a replay without them. Time did the rest.
  const endS = toSeconds(endMs);
  const [all, old] = [termsAt(endS), termsAt(endS, toSeconds(since.countedAtMs))];
  const deeds = cloutTopics.map((topic) => {
    const sum = (terms: typeof all) => sumPoints(terms.filter((term) => topicOf(term) === topic));
    return { topic, points: sum(all) - sum(old) };
  });
  const change = (tenthsOf(now.points) - tenthsOf(since.points)) / 10;
  const cause = findMainCause([...deeds, { topic: "unseen", points: change - sumPoints(deeds) }]);
  const byTime = change < 0 || since.points < 0 ? "fading" : "earlier";
  return { line, change: { since, why: cause === "unseen" ? byTime : cause } };
}
