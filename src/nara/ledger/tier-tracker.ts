/** Follows a ledger, so that an observer can count its events by memory tier without scanning it. */
import type { SyncEvent } from "../events/sync-event.ts";
import type { EventTrust } from "./event-trust.ts";
import { tierByImportance } from "./eviction.ts";
import type { MemoryTier } from "./eviction-tiers.ts";
import type { Ledger } from "./ledger.ts";

export interface TierListeners {
  /** An event has entered a tier or, with -1, has left the tier in which it was reported. */
  onHeld(event: SyncEvent, tier: MemoryTier, change: 1 | -1): void;
  /**
   * An event was evicted for lack of space. An event that gave way to a newer one, or was removed
   * with its nara, is not forgotten.
   */
  onForgotten(event: SyncEvent, tier: MemoryTier): void;
}

/** One refresh rechecks this many events, in turn, so that a flood cannot block the event loop. */
const maxRechecked = 2000;

/**
 * Reports the stored events, and then each change. Returns a function to call before reading the
 * counts: strangers become known or trusted without a change of the ledger, and it moves their events.
 */
export function trackTiers(ledger: Ledger, { onHeld, onForgotten }: TierListeners): () => void {
  /** The events in the tier `stranger` by id, the least recently checked first. */
  const ofStrangers = new Map<string, SyncEvent>();

  const enter = (event: SyncEvent, trust: EventTrust): void => {
    const tier = ledger.memoryTierOf(event, trust);
    if (tier === "stranger") ofStrangers.set(event.id, event);
    onHeld(event, tier, 1);
  };
  const leave = (event: SyncEvent, trust: EventTrust): void =>
    onHeld(event, ofStrangers.delete(event.id) ? "stranger" : tierByImportance(event, trust), -1);

  for (const event of ledger.events()) {
    const trust = ledger.trustOf(event.id);
    if (trust) enter(event, trust);
  }
  ledger.onAdd((added) => enter(added.event, added));
  ledger.onRemove((removed) => {
    const { event, reason } = removed;
    leave(event, removed);
    if (reason === "capacity") onForgotten(event, ledger.memoryTierOf(event, removed));
  });

  return () => {
    for (const event of [...ofStrangers.values()].slice(0, maxRechecked)) {
      const trust = ledger.trustOf(event.id);
      if (trust === undefined) continue;
      leave(event, trust);
      enter(event, trust);
    }
  };
}
