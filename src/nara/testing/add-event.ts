/** Adds events to a ledger without the gate, which checks them in production. */
import { type Outcome, refuse } from "../base/outcome.ts";
import { eventId, kindOf, type SyncEvent, whyInvalid } from "../events/sync-event.ts";
import { alreadyChecked } from "../ledger/event-trust.ts";
import type { AddedEvent, AddOptions, AddRefusal, Ledger } from "../ledger/ledger.ts";

/** Checks the form and the id of the event, but not its signature. */
export function addEvent(
  ledger: Pick<Ledger, "add">,
  event: SyncEvent,
  options?: AddOptions,
): Outcome<AddedEvent, AddRefusal | "invalid" | "id_mismatch"> {
  if (whyInvalid(event) !== undefined || kindOf(event).isKnownWrong?.(event.payload) === true) {
    return refuse("invalid");
  }
  if (event.id !== eventId(event)) return refuse("id_mismatch");
  return ledger.add(alreadyChecked(event), options);
}
