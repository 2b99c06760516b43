/**
 * The categories by which the Network page colours and filters events. They have the names of the
 * memory tiers, so that a colour means the same in the log and in the memory chart. Unlike a tier, a
 * category does not depend on how far the event is trusted.
 */
import type { EventFacts } from "../../nara/events/event-facts.ts";
import type { EventKindName } from "../../nara/events/sync-event.ts";

export const eventCategories = ["social", "presence", "milestone", "sighting", "ping"] as const;
export type EventCategory = (typeof eventCategories)[number];

const categoryOfKind: Readonly<Record<EventKindName, EventCategory>> = {
  social: "social",
  "hey-there": "presence",
  chau: "presence",
  seen: "sighting",
  observation: "milestone",
  checkpoint: "milestone",
  ping: "ping",
  service: "social",
};

const statusChanges: readonly EventFacts["type"][] = ["online", "offline", "missing"];

export function categoryOf({
  kind,
  type,
}: Pick<EventFacts, "type"> & { readonly kind: EventKindName }): EventCategory {
  // A heartbeat is stored as a social event, but is as routine as a ping.
  if (type === "heartbeat") return "ping";
  // A nara reports who comes and goes both in observations and in social events.
  return statusChanges.includes(type) ? "presence" : categoryOfKind[kind];
}
