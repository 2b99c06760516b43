/**
 * The events from which a sample is drawn, sorted by time. The importance of an event can be read without
 * touching the event, which would be a cache miss (docs/reference/protocol/events-and-ledger.md §6).
 */
import { criticalImportance } from "../events/observation.ts";
import { isAlwaysSampled, oldestFirst, type SyncEvent } from "../events/sync-event.ts";

/** Index 0 is the oldest event. The pool of a ledger is only valid until the ledger changes. */
export interface SamplePool extends Iterable<SyncEvent> {
  readonly size: number;
  /** See {@link sampleImportance}. */
  importanceAt(index: number): number;
  /** Undefined if the event may not be shared. Iteration skips such events. */
  eventAt(index: number): SyncEvent | undefined;
}

/** Returns a pool as it is, and sorts any other events into a new one. */
export function toSamplePool(events: Iterable<SyncEvent> | SamplePool): SamplePool {
  if ("importanceAt" in events) return events;
  const sorted = oldestFirst(events);
  const importances = sorted.map(sampleImportance);
  return {
    size: sorted.length,
    importanceAt: (index) => importances[index] ?? 0,
    eventAt: (index) => sorted[index],
    [Symbol.iterator]: () => sorted.values(),
  };
}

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
