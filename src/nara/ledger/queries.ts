/**
 * Queries on a ledger that follow the rules of the Go implementation
 * (docs/reference/protocol/events-and-ledger.md §5, Queries). They include hearsay, which means
 * events without sufficient signatures. To exclude it, wrap the ledger with {@link provenOnly}.
 */
import type { EventKindName, SyncEvent, SyncEventOf } from "../events/sync-event.ts";
import type { Ledger } from "./ledger.ts";

export type FactReader = Pick<Ledger, "about" | "ofKind" | "newest" | "targeting">;

/** Returns a view of the ledger that has only some of its events. */
export function readerWhere(ledger: FactReader, isKept: (event: SyncEvent) => boolean): FactReader {
  const kept = <Kind extends EventKindName>(events: readonly SyncEventOf<Kind>[]) =>
    (events as readonly SyncEvent[]).filter(isKept) as SyncEventOf<Kind>[];
  return {
    about: (name) => ledger.about(name).filter(isKept),
    ofKind: (kind) => kept(ledger.ofKind(kind)),
    targeting: (kind, name) => kept(ledger.targeting(kind, name)),
    newest: (limit, wanted = () => true, filter) =>
      ledger.newest(limit, (event) => isKept(event) && wanted(event), filter),
  };
}

/** Returns a view of the ledger that excludes hearsay. */
export const provenOnly = (ledger: FactReader & Pick<Ledger, "trustOf">): FactReader =>
  readerWhere(ledger, ({ id }) => ledger.trustOf(id)?.proof === "proven");

/**
 * Returns the events to export. Checkpoints without sufficient signatures are excluded, because a
 * Go nara would import them without verification.
 */
export const exportableEvents = (
  ledger: Pick<Ledger, "events" | "mayExport">,
): readonly SyncEvent[] =>
  ledger.events().filter((event) => event.kind !== "checkpoint" || ledger.mayExport(event));

export const latestCheckpointOf = (
  ledger: FactReader,
  name: string,
): SyncEventOf<"checkpoint"> | undefined => latestCheckpoint(ledger.targeting("checkpoint", name));

/**
 * Returns the checkpoint with the greatest positive `as_of_time`, or the first of them in a tie
 * (docs/reference/protocol/events-and-ledger.md §5, Queries).
 */
export function latestCheckpoint(
  checkpoints: readonly SyncEventOf<"checkpoint">[],
): SyncEventOf<"checkpoint"> | undefined {
  let latest: SyncEventOf<"checkpoint"> | undefined;
  for (const checkpoint of checkpoints) {
    if (checkpoint.payload.as_of_time > (latest?.payload.as_of_time ?? 0n)) latest = checkpoint;
  }
  return latest;
}
