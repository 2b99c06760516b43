/** What a page shows of its nara's own clout, and why that last changed. */
import * as v from "valibot";
import type { SyncEvent } from "../../events/sync-event.ts";

const cloutCauses = [
  ...["postcard", "lost-postcard", "tease", "leaving", "kept-note"],
  /** Events of other kinds, and old ones that the nara has not heard of before. */
  "news",
  /** Events have become older, or all naras have forgotten them. */
  "fading",
] as const;
export type CloutCause = (typeof cloutCauses)[number];

const lastChange = v.object({
  /** Never 0. */
  points: v.number(),
  cause: v.picklist(cloutCauses),
  atMs: v.number(),
});
type LastChange = v.InferOutput<typeof lastChange>;

/** A host stores it until the next start. */
export const ownCloutView = v.object({
  points: v.number(),
  countedAtMs: v.number(),
  /** From 1; 0 without clout. */
  place: v.number(),
  /** The number of naras on the ladder. */
  naras: v.number(),
  change: v.nullable(lastChange),
  /** False if all this is from the last visit, because no neighbour has answered yet. */
  isCurrent: v.boolean(),
});
export type OwnCloutView = Readonly<v.InferOutput<typeof ownCloutView>>;

const causesByReason: ReadonlyMap<string, CloutCause> = new Map([
  ["journey-pass", "postcard"],
  ["journey-complete", "postcard"],
  ["journey-timeout", "lost-postcard"],
  ["offline", "leaving"],
  ["stash-stored", "kept-note"],
]);

export const causeOf = ({ kind, payload }: SyncEvent): CloutCause => {
  if (kind !== "social") return "news";
  return payload.type === "tease" ? "tease" : (causesByReason.get(payload.reason) ?? "news");
};

/** Changes with the same cause and direction in this time are told as one. */
const sameChangeMs = 60_000;

/**
 * Names the cause that explains most of a difference.
 *
 * @param events what each new event has added
 */
export function nextChange(
  before: LastChange | null,
  { points, atMs }: Omit<LastChange, "cause">,
  events: readonly Omit<LastChange, "atMs">[],
): LastChange | null {
  if (points === 0) return before;
  const unexplained = events.reduce((rest, event) => rest - event.points, points);
  const isRounding = events.length > 0 && Math.abs(unexplained) <= 0.1;
  const sums = new Map<CloutCause, number>([
    [points > 0 ? "news" : "fading", isRounding ? 0 : unexplained],
  ]);
  for (const event of events) sums.set(event.cause, (sums.get(event.cause) ?? 0) + event.points);
  // The cause with the largest sum in the direction of the change.
  const [cause] = [...sums].reduce((one, other) =>
    other[1] * points > one[1] * points ? other : one,
  );
  const isContinued =
    before?.cause === cause && before.points * points > 0 && atMs - before.atMs < sameChangeMs;
  return { points: points + (isContinued ? before.points : 0), cause, atMs };
}
