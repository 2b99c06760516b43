/**
 * Any key can ask for checkpoints about itself, and a checkpoint needs the memory of up to eight usual
 * events. So a ledger keeps only the latest checkpoints about untrusted naras.
 */

import type { SyncEvent } from "../events/sync-event.ts";
import { oldestFirst } from "../events/time-order.ts";

/** They need up to 4 MB. */
export const maxCheckpointsOfStrangers = 1000;

/**
 * @param counts whether this checkpoint is still in the ledger, and its subject is still not trusted
 * @returns a function to call before such a checkpoint is added. If the limit is reached, it returns
 * the oldest checkpoint, which the caller must forget
 */
export function createCheckpointLimit(
  counts: (checkpoint: SyncEvent) => boolean,
): (added: SyncEvent) => SyncEvent | undefined {
  let kept: SyncEvent[] = [];
  return (added) => {
    if (kept.length >= maxCheckpointsOfStrangers) {
      kept = oldestFirst(kept.filter(counts));
    }
    return kept.push(added) > maxCheckpointsOfStrangers ? kept.shift() : undefined;
  };
}
