/**
 * A type for events whose form and id have been checked. The check needs a hash, which takes more
 * time than everything else that the ledger does with a new event. The gate (trust/gate.ts)
 * checks events, and the ledger accepts only this type.
 */

import type { SyncEvent } from "../events/sync-event.ts";

declare const checked: unique symbol;

/** An event that is well formed, not known to be wrong, and has the correct id. */
export type CheckedEvent = SyncEvent & { readonly [checked]: true };

/** For events that the gate has checked, that were in the ledger before, or that this nara has made itself. */
export const alreadyChecked = (event: SyncEvent): CheckedEvent => event as CheckedEvent;
