/** Who reports an event, and whether the ledger trusts it. */
import { isTrustedTier, type TierOf } from "../base/tiers.ts";
import type { SyncEvent } from "../events/sync-event.ts";
import type { EventTrust } from "./ledger-types.ts";

/** The vouchers of hearsay, or else the author. */
export const reportersOf = (event: SyncEvent, trust: EventTrust): readonly string[] =>
  trust.proof === "vouched" ? trust.vouchers : [event.emitter];

export const trustAll: TierOf = () => "trusted";

/** Whether a trusted nara has signed the event, or vouches for it. */
export const isTrusted = (event: SyncEvent, trust: EventTrust, tierOf: TierOf): boolean =>
  trust.proof === "vouched"
    ? trust.vouchers.some((name) => isTrustedTier(tierOf(name)))
    : isTrustedTier(tierOf(event.emitter));
