/** The categories by which the Network page colours, filters and counts events. */
import type { EventKindName } from "../../nara/events/sync-event.ts";

export const eventCategories = ["social", "presence", "observation", "checkpoint", "ping"] as const;
export type EventCategory = (typeof eventCategories)[number];

export const categoryOfKind: Readonly<Record<EventKindName, EventCategory>> = {
  social: "social",
  "hey-there": "presence",
  chau: "presence",
  seen: "presence",
  observation: "observation",
  checkpoint: "checkpoint",
  ping: "ping",
  service: "social",
};
