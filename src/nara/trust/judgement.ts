/** How an event arrived, and what the gate decides about it (docs/reference/differences.md, Trust). */

import type { Refusal } from "../base/drops.ts";
import type { CheckedEvent } from "../ledger/ledger-types.ts";
import type { VoteClaim } from "./checkpoint-proof.ts";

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
      readonly proof: "proven";
      readonly event: CheckedEvent;
      /** The key that has verified it, base64. "" for checkpoints. */
      readonly signedWith: string;
      /** The id in a hey_there or chau, which no signature covers; "" for none. */
      readonly claimedId: string;
      /** The valid votes of a checkpoint. */
      readonly votes?: readonly VoteClaim[];
    }
  | { readonly proof: "vouched"; readonly event: CheckedEvent; readonly voucher: string }
  | Refusal;
