/**
 * The baseline of the memory benchmark: `JSON.parse` on a sync page of 5000 events. Any receiver
 * must do at least this work, and it runs none of our code, so a regression cannot hide in it.
 */
import { maxSyncEvents } from "../../src/nara/base/limits.ts";
import { encodeSyncEvent, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import { median } from "../support/report.ts";

export interface ParseBaseline {
  readonly pageMs: number;
  readonly eventUs: number;
}

const runs = 15;

/** Measures the baseline with the first page of `events`. */
export function measureParsing(events: readonly SyncEvent[]): ParseBaseline {
  const page = `[${events.slice(0, maxSyncEvents).map(encodeSyncEvent).join()}]`;
  const pageMs = median(Array.from({ length: runs }, () => durationMs(() => JSON.parse(page))));
  return { pageMs, eventUs: (pageMs * 1000) / maxSyncEvents };
}

export function durationMs(task: () => unknown): number {
  const startMs = performance.now();
  task();
  return performance.now() - startMs;
}
