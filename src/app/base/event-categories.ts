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

/**
 * What a full ledger forgets, from first to last. `stranger` covers events that mention a nara whose
 * key is unknown, and each other tier is one eviction priority.
 */
export const memoryTiers = [
  "stranger",
  "ping",
  "sighting",
  "social",
  "presence",
  "milestone",
] as const;
export type MemoryTier = (typeof memoryTiers)[number];
