/**
 * Receives a postcard: checks it, adds the hop of this nara, and remembers it
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §2, Receive).
 */

import { nsPerS } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import type { Crypto, KeyPair } from "../../base/ports.ts";
import type { Postcard } from "../../mesh/wire/postcard.ts";
import { chainFault, isComplete, withHop } from "./chain.ts";
import type { Journeys } from "./journeys.ts";

export interface ReceivePostcardParts {
  readonly me: string;
  readonly keyPair: Pick<KeyPair, "sign">;
  readonly journeys: Journeys;
  readonly verify: Crypto["verify"];
  /** The pinned key for a name, also for the name of this nara. */
  keyOf(name: string): Uint8Array | undefined;
  nowNs(): bigint;
  monotonicMs(): number;
}

export interface ReceivedPostcard {
  /** The postcard with the hop of this nara. */
  readonly card: Postcard;
  /** It is a postcard of this nara that has come home. Otherwise it must be sent on. */
  readonly isHome: boolean;
}

/**
 * Receives a postcard. A refusal is sent to the sender.
 *
 * @param sender the nara that has sent the request with the postcard
 * @param author the originator, if it is proven
 */
export async function receivePostcard(
  parts: ReceivePostcardParts,
  card: Postcard,
  sender: string,
  author?: string,
): Promise<Outcome<ReceivedPostcard>> {
  const { me, keyPair, journeys } = parts;
  const refusalBefore = journeys.whyNotTaken(card, sender);
  if (refusalBefore !== undefined) return refuse(refusalBefore);
  const fault = await chainFault(card, parts.keyOf, parts.verify);
  if (fault !== undefined) return refuse(`chain verification failed: ${fault}`);
  // Another copy may have arrived while this one was verified.
  const refusalAfter = journeys.whyNotTaken(card, sender);
  if (refusalAfter !== undefined) return refuse(refusalAfter);
  const signed = withHop(card, me, keyPair, parts.nowNs() / nsPerS);
  const isHome = isComplete(signed);
  if (isHome) journeys.complete(signed);
  else journeys.addPending({ id: card.id, author, sinceMs: parts.monotonicMs() });
  return accept({ card: signed, isHome });
}
