/** Adds events to a ledger in tests, bypassing the event verifier that production code uses. */
import { err, type Result } from "../base/result.ts";
import { eventId, kindOf, type SyncEvent, validateEvent } from "../events/sync-event.ts";
import { alreadyChecked } from "../ledger/event-trust.ts";
import type { AddError, AddedEvent, AddOptions, Ledger } from "../ledger/ledger.ts";

/** Validates the event and its id, but not its signature, and adds it to the ledger. */
export function addEvent(
  ledger: Pick<Ledger, "add">,
  event: SyncEvent,
  options?: AddOptions,
): Result<AddedEvent, AddError | "invalid" | "id_mismatch"> {
  if (validateEvent(event) !== undefined || kindOf(event).isKnownWrong?.(event.payload) === true) {
    return err("invalid");
  }
  if (event.id !== eventId(event)) return err("id_mismatch");
  return ledger.add(alreadyChecked(event), options);
}
