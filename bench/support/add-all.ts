import type { CheckedEvent } from "../../src/nara/ledger/event-trust.ts";
import type { Ledger } from "../../src/nara/ledger/ledger.ts";

export function addAll(ledger: Ledger, events: readonly CheckedEvent[]): void {
  for (const event of events) ledger.add(event);
}
