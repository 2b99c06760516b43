/** Finds the checkpoint of a nara that counts. */
import type { SyncEventOf } from "../events/sync-event.ts";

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
