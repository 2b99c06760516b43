/** Who reports an event, and whether the ledger trusts it. */
import type { SyncEvent } from "../events/sync-event.ts";
import type { EventTrust } from "./ledger-types.ts";

/** The vouchers of hearsay, or else the author. */
export const reportersOf = (event: SyncEvent, trust: EventTrust): readonly string[] =>
  trust.tier === "vouched" ? trust.vouchers : [event.emitter];

/** Whether a nara with standing has signed the event, or vouches for it. */
export const isTrusted = (
  event: SyncEvent,
  trust: EventTrust,
  hasStanding: (name: string) => boolean,
): boolean =>
  trust.tier === "vouched" ? trust.vouchers.some(hasStanding) : hasStanding(event.emitter);
