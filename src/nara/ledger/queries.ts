/**
 * Computes facts about a nara from its events, with the same rules as the reference
 * (docs/reference/protocol/events-and-ledger.md §5, Queries). Hearsay counts like all other events. To ignore
 * it, pass {@link provenOnly}.
 */
import type { EventKindName, SyncEvent, SyncEventOf } from "../events/sync-event.ts";
import type { Ledger } from "./ledger.ts";

export type FactReader = Pick<Ledger, "about" | "ofKind" | "newest" | "targeting">;

/** A view of the ledger without hearsay. */
export function provenOnly(ledger: FactReader & Pick<Ledger, "trustOf">): FactReader {
  const isProven = ({ id }: SyncEvent): boolean => ledger.trustOf(id)?.proof === "proven";
  const proven = <Kind extends EventKindName>(events: readonly SyncEventOf<Kind>[]) =>
    (events as readonly SyncEvent[]).filter(isProven) as SyncEventOf<Kind>[];
  return {
    about: (name) => ledger.about(name).filter(isProven),
    ofKind: (kind) => proven(ledger.ofKind(kind)),
    targeting: (kind, name) => proven(ledger.targeting(kind, name)),
    newest: (limit, wanted = () => true) =>
      ledger.newest(limit, (event) => isProven(event) && wanted(event)),
  };
}

/** The events for a dump: all except unproven checkpoints, which an import into a Go nara would not verify. */
export const exportableEvents = (
  ledger: Pick<Ledger, "events" | "mayShare">,
): readonly SyncEvent[] =>
  ledger.events().filter((event) => event.kind !== "checkpoint" || ledger.mayShare(event));

export const latestCheckpointOf = (
  ledger: FactReader,
  name: string,
): SyncEventOf<"checkpoint"> | undefined => latestCheckpoint(ledger.targeting("checkpoint", name));

/**
 * Returns the checkpoint with the greatest positive as_of_time, and of equal ones the first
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
