import type { CheckedEvent } from "../../src/nara/ledger/event-trust.ts";
import type { Ledger } from "../../src/nara/ledger/ledger.ts";

/**
 * Returns how many of the events the ledger has merged. That includes outdated bookkeeping, of which it
 * retains only the newest.
 */
export function addAll(ledger: Ledger, events: readonly CheckedEvent[]): number {
  let merged = 0;
  for (const event of events) {
    const result = ledger.add(event);
    if (result.ok || result.error === "outdated") merged += 1;
  }
  return merged;
}

/**
 * Returns how many events of the mix are enough to fill a ledger. That is more than its capacity,
 * because a ledger replaces old bookkeeping, and a benchmark may filter the mix.
 */
export const countToFill = (capacity: number): number => Math.ceil(capacity * 1.2);

/** Adds all events, and throws unless the ledger is then full. */
export function fillLedger(ledger: Ledger, events: readonly CheckedEvent[]): void {
  addAll(ledger, events);
  if (ledger.count() < ledger.capacity)
    throw new Error(`the ledger holds only ${ledger.count()} of ${ledger.capacity} events`);
}
