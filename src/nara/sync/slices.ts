/**
 * The old way to distribute the work among neighbours: each sends every n-th event
 * (docs/reference/protocol/events-and-ledger.md §6, legacy mode).
 */
import type { SyncEvent } from "../events/sync-event.ts";
import { oldestFirst } from "../events/time-order.ts";
import { type EventFilter, matcherOf, noFilter } from "./event-filter.ts";

export interface EventSlice {
  /** Only later events are included; 0 or less means all. */
  readonly sinceNs: bigint;
  /** Number of the slice, from 0. Invalid numbers mean the first slice. */
  readonly index: bigint;
  /** Number of slices, at least 1. */
  readonly total: bigint;
  /** Largest number of events. If there are more, the newest are returned. */
  readonly maxEvents: number;
}

/** Returns every `total`-th event, beginning with number `index`, the oldest first. */
export function eventSlice(
  events: Iterable<SyncEvent>,
  { sinceNs, index, total, maxEvents }: EventSlice,
  filter: EventFilter = noFilter,
): readonly SyncEvent[] {
  const matches = matcherOf(filter);
  const chosen: SyncEvent[] = [];
  for (const event of events) {
    if ((sinceNs <= 0n || event.tsNs > sinceNs) && matches(event)) chosen.push(event);
  }
  const step = Number(total < 1n ? 1n : total);
  const first = index < 0n || index >= total ? 0 : Number(index);
  const slice = oldestFirst(chosen).filter((_, at) => at % step === first);
  return slice.slice(Math.max(0, slice.length - maxEvents));
}
