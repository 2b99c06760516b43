/**
 * Returns all events page by page, the oldest first, for naras that need all of them: for backups
 * and checkpoints (docs/reference/protocol/events-and-ledger.md §6).
 */

import { maxSyncEvents } from "../base/limits.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import { oldestFirst } from "../events/time-order.ts";
import { type EventFilter, matcherOf, noFilter } from "./event-filter.ts";

export interface EventPage {
  /** The oldest first. */
  readonly events: readonly SyncEvent[];
  /** The cursor for the next request; "" if this is the last page. */
  readonly nextCursor: string;
}

/**
 * Returns the oldest `size` events after the cursor. A cursor is a time. So the page also contains
 * all other events with the same time as its last one, but at most another {@link maxSyncEvents}.
 *
 * @param cursor decimal nanoseconds, as received; invalid texts count as 0
 */
export function eventPage(
  events: Iterable<SyncEvent>,
  cursor: string,
  size: number,
  filter: EventFilter = noFilter,
): EventPage {
  const afterNs = parseCursor(cursor);
  const matches = matcherOf(filter);
  const remaining: SyncEvent[] = [];
  for (const event of events) if (event.tsNs > afterNs && matches(event)) remaining.push(event);
  const sorted = oldestFirst(remaining);
  const lastNs = sorted[size - 1]?.tsNs;
  if (lastNs === undefined) return { events: sorted, nextCursor: "" };
  let end = size;
  while (sorted[end]?.tsNs === lastNs && end < size + maxSyncEvents) end++;
  return { events: sorted.slice(0, end), nextCursor: String(lastNs) };
}

/**
 * Reads a cursor as Go does: an optional sign and digits, within an int64. Anything else gives 0.
 */
export function parseCursor(text: string): bigint {
  if (!/^[+-]?\d{1,40}$/.test(text)) return 0n;
  const value = BigInt(text.replace(/^\+/, ""));
  return BigInt.asIntN(64, value) === value ? value : 0n;
}
