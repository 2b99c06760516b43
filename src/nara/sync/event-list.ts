/** A list of events from another nara, divided into readable and unreadable events. */

import type { DropReason } from "../base/drops.ts";
import { fromWire, type SyncEvent, type WireEvent } from "../events/sync-event.ts";

export interface EventList {
  /** The ids of all events in the list, in order. The signature of the list covers them. */
  readonly ids: readonly string[];
  /** The readable events, in order. They are not verified yet. */
  readonly events: readonly SyncEvent[];
  /** Number of unreadable events by reason. */
  readonly drops: ReadonlyMap<DropReason, number>;
}

/**
 * An unreadable event does not affect the others.
 *
 * @param ids the ids of all events that were sent. They may be more than those in `wire`
 */
export function readEventList(
  wire: readonly WireEvent[] | null,
  ids: readonly string[],
): EventList {
  const events: SyncEvent[] = [];
  const drops = new Map<DropReason, number>();
  for (const wireEvent of wire ?? []) {
    const event = fromWire(wireEvent);
    if (event.ok) events.push(event.value);
    else drops.set(event.refusal, (drops.get(event.refusal) ?? 0) + 1);
  }
  const unread = ids.length - (wire?.length ?? 0);
  if (unread > 0) drops.set("too_many_entries", unread);
  return { ids, events, drops };
}

export const idsOf = (events: readonly SyncEvent[]): readonly string[] =>
  events.map(({ id }) => id);
