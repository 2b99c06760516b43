/**
 * The filter in every request for events: kinds and names. On the wire, kinds of events are called
 * services (docs/reference/protocol/events-and-ledger.md §6).
 */
import { isEvidence } from "../events/social.ts";
import { actorOf, type SyncEvent, targetOf } from "../events/sync-event.ts";

export interface EventFilter {
  /** Null or empty means all. */
  readonly services: readonly string[] | null;
  /** Names of actor or target. Null or empty means all. */
  readonly subjects: readonly string[] | null;
}

export const noFilter: EventFilter = { services: null, subjects: null };

/**
 * Among the kinds, it leaves out evidence, which most social events are. For Go naras it is a kind without events,
 * so they send evidence too.
 */
export const withoutEvidence = "without-evidence";

/** Returns a function that tells whether an event matches the filter. */
export function matcherOf({ services, subjects }: EventFilter): (event: SyncEvent) => boolean {
  const kinds = new Set<string>(services);
  const names = new Set(subjects);
  if (kinds.size === 0 && names.size === 0) return () => true;
  return (event) =>
    (kinds.size === 0 || kinds.has(event.kind)) &&
    !(event.kind === "social" && kinds.has(withoutEvidence) && isEvidence(event.payload)) &&
    (names.size === 0 || names.has(actorOf(event)) || names.has(targetOf(event)));
}
