/**
 * The order in which a full ledger forgets, as users see it. The eviction queue assigns each event
 * its tier (eviction.ts). This file imports no code, so that pages can share it.
 *
 * Two parts of a ledger have their own quota, so their events can go earlier or later than their
 * tier says: those that mention a newcomer, and those of services (service-share.ts).
 */

/** The name of each eviction priority, from 0 to 4. */
export const tierOfPriority = ["milestone", "presence", "social", "sighting", "ping"] as const;

/**
 * From forgotten first to kept longest. `stranger` covers the events that mention a nara whose key
 * is unknown, and the hearsay for which no trusted nara vouches.
 */
export const memoryTiers = ["stranger", ...tierOfPriority.toReversed()] as const;
export type MemoryTier = (typeof memoryTiers)[number];
