/**
 * Simplifies the order of eviction (nara/ledger/eviction-queue.ts) for display. It leaves out that
 * hearsay for which no trusted nara vouches goes before pings, and that naras which are not yet
 * trusted share a quota, beyond which their events go first.
 */

import { mentionsOf, priorityOf, type SyncEvent } from "../../../nara/events/sync-event.ts";
import { teasePriority } from "../../../nara/ledger/eviction-queue.ts";
import type { MemoryTier } from "../../base/event-categories.ts";

const tiersByPriority = ["milestone", "presence", "social", "sighting", "ping"] as const;

/** @param isKnown returns whether a nara's key is known */
export function memoryTierOf(
  event: SyncEvent,
  isHearsay: boolean,
  isKnown: (name: string) => boolean,
): MemoryTier {
  const needsNoKey = event.kind === "service" || (event.kind === "checkpoint" && !isHearsay);
  if (!needsNoKey && !mentionsOf(event).every(isKnown)) return "stranger";
  const priority = priorityOf(event);
  // Hearsay is never more important than a tease.
  return isHearsay && priority < teasePriority ? "social" : tiersByPriority[priority];
}
