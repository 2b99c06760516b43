/**
 * A list of events from which a sample can be drawn quickly. Time and importance of each event are
 * in separate arrays, so most events need not be looked at (docs/reference/protocol/events-and-ledger.md §6).
 */
import { criticalImportance } from "../events/observation.ts";
import { isAlwaysSampled, type SyncEvent } from "../events/sync-event.ts";

/** The arrays have the same order as `events`, and may be longer. */
export interface SamplePool extends Iterable<SyncEvent> {
  readonly events: readonly SyncEvent[];
  /** Unix nanoseconds, rounded to a double. */
  readonly times: Float64Array;
  /** See {@link sampleImportance}. */
  readonly importances: Uint8Array;
}

export function createSamplePool(events: Iterable<SyncEvent>): SamplePool {
  const all = [...events];
  const times = new Float64Array(all.length);
  const importances = new Uint8Array(all.length);
  for (const [index, event] of all.entries()) {
    times[index] = Number(event.tsNs);
    importances[index] = sampleImportance(event);
  }
  return { events: all, times, importances, [Symbol.iterator]: () => all[Symbol.iterator]() };
}

export const isSamplePool = (events: Iterable<SyncEvent>): events is SamplePool =>
  "importances" in events;

/** 0 for events that are in every sample, else the factor of `importanceOf`. */
export function sampleImportance(event: SyncEvent): number {
  return isAlwaysSampled(event) ? 0 : importanceOf(event);
}

/** The factor by which its importance makes an event more likely to be drawn (§6). */
export function importanceOf(event: SyncEvent): number {
  if (event.kind !== "observation") return 1;
  const { importance } = event.payload;
  if (importance === 2n) return 2;
  return importance === criticalImportance ? 5 : 1;
}
