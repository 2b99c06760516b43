/**
 * Removes fields that no signature covers. Anybody who passes an event on could have changed them.
 * (docs/reference/protocol/events-and-ledger.md §3)
 */
import { actorOf, kindOf, type SyncEvent } from "./sync-event.ts";

/** Whether the payload has a field for the id of the author, like that of a hey_there. */
export const hasIdField = (event: SyncEvent): boolean => kindOf(event).claimedId !== undefined;

/**
 * Adds the id of its author to an event of a kind with such a field, if this nara knows the id.
 * Others can then verify the votes of this author, also after it has left.
 *
 * @param idOf returns the known id of a nara, "" if there is none
 */
export function withKnownId(event: SyncEvent, idOf: (name: string) => string): SyncEvent {
  if (!hasIdField(event)) return event;
  const id = idOf(actorOf(event));
  return id === "" ? event : ({ ...event, payload: { ...event.payload, ID: id } } as SyncEvent);
}

/** Returns the event with only the fields that its author signed. */
export function withoutUnsignedFields<Event extends SyncEvent>(event: Event): Event {
  const payload = kindOf(event).withoutUnsignedFields?.(event.payload, event.tsNs) ?? event.payload;
  if (payload === event.payload && event.emitterId === "") return event;
  // TypeScript cannot see that the payload still belongs to the same kind.
  return { ...event, payload, emitterId: "" } as Event;
}
