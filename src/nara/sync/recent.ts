/** Returns the latest events, the newest first (docs/reference/protocol/events-and-ledger.md §6). */
import type { SyncEvent } from "../events/sync-event.ts";
import { newestFirst } from "../events/time-order.ts";
import { type EventFilter, matcherOf, noFilter } from "./event-filter.ts";

export function recentEvents(
  events: Iterable<SyncEvent>,
  limit: number,
  filter: EventFilter = noFilter,
): readonly SyncEvent[] {
  return newestFirst([...events].filter(matcherOf(filter))).slice(0, limit);
}
