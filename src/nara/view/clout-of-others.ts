import type { SyncEvent } from "../events/sync-event.ts";
import type { Personality } from "../identity/looks.ts";
import { expectedClout } from "../projections/expected-clout.ts";
import { remembers } from "../trust/personality-filter.ts";

/** The clout that a neighbour probably gives, without the events that its personality ignores. */
export function cloutAccordingTo(
  personality: Personality,
  events: readonly SyncEvent[],
  nowS: number,
): ReadonlyMap<string, number> {
  const remembered = events.filter((event) => remembers(personality, event));
  return expectedClout(remembered, personality, nowS);
}
