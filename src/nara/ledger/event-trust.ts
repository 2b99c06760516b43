/** What a ledger knows about each of its events: that it has been checked, and why it is believed. */
import { isTrustedTier, type TierOf } from "../base/tiers.ts";
import type { SyncEvent } from "../events/sync-event.ts";

declare const checked: unique symbol;

/**
 * An event that is well formed, not known to be wrong, and has the correct id.
 *
 * The ledger accepts only this type. Checking the id needs a hash, which takes more time than everything
 * else that the ledger does with a new event, so the gate does it once.
 */
export type CheckedEvent = SyncEvent & { readonly [checked]: true };

/** For events that the gate has checked, that were in the ledger before, or that this nara has made itself. */
export const alreadyChecked = (event: SyncEvent): CheckedEvent => event as CheckedEvent;

/**
 * Why an event is believed.
 *
 * | proof | meaning |
 * |---|---|
 * | proven | the author signed it, or enough known voters signed the checkpoint |
 * | vouched | hearsay: an unsigned observation in a list that a peer signed. A full ledger forgets it first, unless a trusted nara vouches for it. Then it is as important as a tease |
 * | vouched, without vouchers | hearsay: a checkpoint with too few trusted voters, which Go naras accept |
 *
 * (docs/reference/differences.md, Trust)
 */
export interface EventTrust {
  readonly proof: "proven" | "vouched";
  /**
   * Names of the peers that vouched for it, in order of arrival, each once. Empty for proven
   * events.
   */
  readonly vouchers: readonly string[];
}

/** The vouchers of hearsay, or else the author. */
export const reportersOf = (event: SyncEvent, trust: EventTrust): readonly string[] =>
  trust.proof === "vouched" ? trust.vouchers : [event.emitter];

export const trustAll: TierOf = () => "trusted";

/** Whether a trusted nara has signed the event, or vouches for it. */
export const isTrusted = (event: SyncEvent, trust: EventTrust, tierOf: TierOf): boolean =>
  trust.proof === "vouched"
    ? trust.vouchers.some((name) => isTrustedTier(tierOf(name)))
    : isTrustedTier(tierOf(event.emitter));
