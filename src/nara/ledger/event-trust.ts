/**
 * The provenance that a ledger records for each event: that it was validated, and who attests to
 * it.
 */
import { isTrustedTier, type TierOf } from "../base/tiers.ts";
import type { SyncEvent } from "../events/sync-event.ts";

declare const checked: unique symbol;

/**
 * A branded type for an event that is well-formed, is not blocklisted, and has the correct id.
 *
 * The ledger accepts only this type and does not validate again, because hashing the id would cost
 * more than the rest of the insertion. The event verifier in trust/ performs the checks.
 */
export type CheckedEvent = SyncEvent & { readonly [checked]: true };

/**
 * Casts an event to `CheckedEvent`. Use it only for events that were verified, were already in the
 * ledger, or were created by this nara.
 */
export const alreadyChecked = (event: SyncEvent): CheckedEvent => event as CheckedEvent;

/**
 * Who attests to an event (docs/reference/differences.md, Trust). An event is either proven or
 * "hearsay". Hearsay has the `proof` value "vouched".
 *
 * | event | `proof` | `vouchers` |
 * |---|---|---|
 * | signed by its author | proven | none |
 * | checkpoint signed by enough trusted voters | proven | none |
 * | unsigned observation | vouched | the peers that sent it in a signed list |
 * | checkpoint that Go naras accept, but with too few trusted voters | vouched | none |
 *
 * A full ledger evicts hearsay first. The exception is hearsay with a trusted voucher, which is
 * retained like an ordinary event of medium priority.
 */
export interface EventTrust {
  readonly proof: "proven" | "vouched";
  /**
   * The names of the peers that vouched for the event, in order of arrival and without duplicates.
   * Empty for proven events.
   */
  readonly vouchers: readonly string[];
}

/** Returns the naras that attest to an event: the vouchers of hearsay, or otherwise the signer. */
export const attestersOf = (event: SyncEvent, trust: EventTrust): readonly string[] =>
  trust.proof === "vouched" ? trust.vouchers : [event.emitter];

export const trustAll: TierOf = () => "trusted";

/** Returns whether a trusted nara has signed the event or vouches for it. */
export const isTrusted = (event: SyncEvent, trust: EventTrust, tierOf: TierOf): boolean =>
  trust.proof === "vouched"
    ? trust.vouchers.some((name) => isTrustedTier(tierOf(name)))
    : isTrustedTier(tierOf(event.emitter));
