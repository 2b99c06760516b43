/** What a page shows of its nara's own clout, and of its latest gain. */

import * as v from "valibot";
import type { SyncEvent } from "../../events/sync-event.ts";

/** `news` stands for events of other kinds, and for old ones that the nara has only just received. */
const cloutCauses = ["postcard", "tease", "kept-note", "news"] as const;
type CloutCause = (typeof cloutCauses)[number];

const cloutGain = v.object({
  /** Always positive. */
  points: v.number(),
  cause: v.picklist(cloutCauses),
  atMs: v.number(),
});
type CloutGain = v.InferOutput<typeof cloutGain>;

/** A host stores it until the next start. */
export const ownCloutView = v.object({
  points: v.number(),
  countedAtMs: v.number(),
  /** From 1; 0 without clout. */
  place: v.number(),
  /** The number of naras on the ladder. */
  naras: v.number(),
  /** The latest gain. Undefined before the first one, and when no clout is left. */
  gain: v.optional(cloutGain),
  /** False if all this is from the last visit, because no neighbour has answered yet. */
  isCurrent: v.boolean(),
});
export type OwnCloutView = Readonly<v.InferOutput<typeof ownCloutView>>;

const causesByReason: ReadonlyMap<string, CloutCause> = new Map([
  ["journey-pass", "postcard"],
  ["journey-complete", "postcard"],
  ["stash-stored", "kept-note"],
]);

export const causeOf = ({ kind, payload }: SyncEvent): CloutCause => {
  if (kind !== "social") return "news";
  return payload.type === "tease" ? "tease" : (causesByReason.get(payload.reason) ?? "news");
};

/** Gains with the same cause within this time are added up. */
const sameGainMs = 60_000;

/**
 * The latest gain after a change of clout, with the cause that explains most of it. A loss leaves it as it is.
 *
 * @param events what each new event has added
 */
export function latestGain(
  before: CloutGain | undefined,
  { points, atMs }: Omit<CloutGain, "cause">,
  events: readonly Omit<CloutGain, "atMs">[],
): CloutGain | undefined {
  if (points <= 0) return before;
  const unexplained = events.reduce((rest, event) => rest - event.points, points);
  const isRounding = events.length > 0 && Math.abs(unexplained) <= 0.1;
  const sums = new Map<CloutCause, number>([["news", isRounding ? 0 : unexplained]]);
  for (const event of events) sums.set(event.cause, (sums.get(event.cause) ?? 0) + event.points);
  const [cause] = [...sums].reduce((largest, sum) => (sum[1] > largest[1] ? sum : largest));
  const isContinued = before?.cause === cause && atMs - before.atMs < sameGainMs;
  return { points: points + (isContinued ? before.points : 0), cause, atMs };
}

/** Pages show tenths of points. */
export const tenthsOf = (points: number): number => Math.round(points * 10);
