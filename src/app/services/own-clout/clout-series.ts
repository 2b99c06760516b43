/**
 * The one series of a nara's clout: a function of the ledger and a moment. Every earlier figure, such
 * as those behind Home's change, the ladder's arrows, the chart and the rewind, is read from it.
 *
 * Invariants:
 * 1. The figure at a moment comes from the events up to it, with the limits of that moment. No
 *    earlier figure is stored, because another ledger may have given it.
 * 2. At the present it is the projection's score, which sums the same terms. Only events that are
 *    dated in the future count there, and not here.
 * 3. It starts at the oldest remembered event. If the nara was less than a day old then, it starts a
 *    second earlier, at 0.
 * 4. What the village forgets after a day weighs nothing, so forgetting changes no figure.
 * 5. Figures leave here unrounded. A screen rounds each one once (base/rounding.ts).
 */

import { msOf } from "../../../nara/base/nanoseconds.ts";
import type { CloutReplay, CloutTerms } from "../../../nara/projections/clout.ts";
import type { SocialEvent } from "../../../nara/projections/clout-groups.ts";
import { sumPoints } from "../../../nara/projections/clout-limits.ts";
import type { ReaderDeps } from "../../../nara/runtime/service.ts";
import { dayMs } from "../../gate/days.ts";

export type SeriesDeps = ReaderDeps<"lives" | "projections">;

/** Returns whether an event is included in a figure. */
export type Counts = (event: SocialEvent) => boolean;

/** How far back a chart goes, and so the earliest figure that a change may be measured from. */
export const maxChartDays = 14;

const toSeconds = (atMs: number): number => Math.floor(atMs / 1000);

export interface CloutSeries extends Pick<CloutReplay, "events"> {
  termsAt(atMs: number, counts?: Counts, limitsAtMs?: number): CloutTerms;
  pointsAt(atMs: number, counts?: Counts, limitsAtMs?: number): number;
  /** Infinite if no event is remembered. */
  readonly knownFromMs: number;
}

export function createSeries(name: string, { lives, projections }: SeriesDeps): CloutSeries {
  const replay = projections.clout.replayOf(name);
  const firstMs = replay.events.reduce((min, { tsNs }) => Math.min(min, msOf(tsNs)), Infinity);
  const isFromBirth = firstMs - lives.summaryOf(name).startMs < dayMs;
  const termsAt = (atMs: number, counts?: Counts, limitsAtMs = atMs) =>
    replay.termsAt(toSeconds(atMs), counts, toSeconds(limitsAtMs));
  return {
    events: replay.events,
    termsAt,
    pointsAt: (...args) => sumPoints(termsAt(...args)),
    knownFromMs: (toSeconds(firstMs) - Number(isFromBirth)) * 1000,
  };
}

/** Returns the clout of every nara that had any at a time. */
export const listScoresAt = (atMs: number, nara: ReaderDeps<"projections">, counts?: Counts) =>
  nara.projections.clout.names().flatMap((name) => {
    const terms = nara.projections.clout.replayOf(name).termsAt(toSeconds(atMs), counts);
    return terms.length > 0 ? { name, points: sumPoints(terms) } : [];
  });
