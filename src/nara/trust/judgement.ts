/** How an event arrived, and what the gate decides about it (docs/reference/differences.md, Trust). */

import type { Refusal } from "../base/drops.ts";
import type { CheckedEvent } from "../ledger/checked-event.ts";

/**
 * How an event arrived. Zines, sync responses and imports are lists that a nara signed. `from` is
 * its name, and the signature has been verified.
 */
export type IntakeSource =
  | { readonly path: "plaza" | "direct" | "ledger-response" }
  | { readonly path: "zine" | "sync" | "import"; readonly from: string };

/**
 * | judgement | meaning |
 * |---|---|
 * | proven | the author signed it, or enough known voters did |
 * | vouched | nobody signed it, but the nara `voucher` signed the list that contains it |
 * | reason | it is refused for this reason |
 */
export type Judgement =
  | {
      readonly tier: "proven";
      readonly event: CheckedEvent;
      /** The key that has verified it, base64. Checkpoints have none. */
      readonly signedWith?: string;
      /** Set if the event contains the key of its author. */
      readonly introduction?: KeyIntroduction | undefined;
    }
  | { readonly tier: "vouched"; readonly event: CheckedEvent; readonly voucher: string }
  | Refusal;

export interface KeyIntroduction {
  /** The key was unknown before. */
  readonly isNew: boolean;
  /**
   * See `EventKind.claimedId`. Always "" for events that do not come from the plaza, because the
   * sender could have changed it.
   */
  readonly claimedId: string;
}
