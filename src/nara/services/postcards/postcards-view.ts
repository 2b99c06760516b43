/** What the page shows about postcards. */

import { encodeGo } from "../../codec/go-types.ts";
import { cleanText } from "../../codec/written-text.ts";
import { type Postcard, postcard } from "../../mesh/wire/protocol.ts";
import { type Accountable, hopsOf } from "./chain.ts";

/** The postcards of this nara (docs/reference/protocol/mesh-runtime-checkpoints.md §2). */
export interface PostcardsView {
  /** Postcards that have not come home, the newest first. */
  readonly underWay: readonly PostcardUnderWay[];
  /** Postcards that have come home, the latest first. At most 100. */
  readonly home: readonly PostcardHome[];
  /** Number of postcards of others that this nara has carried since it started. */
  readonly carried: number;
  /** The latest of them, the newest first. */
  readonly carriedCards: readonly CarriedPostcard[];
}

/** A postcard of another nara, which this one has passed on. */
export interface CarriedPostcard {
  readonly id: string;
  readonly from: Accountable;
  /** "" while the card is folded. */
  readonly message: string;
  /** The text of a stranger's card, which is shown only after the user has unfolded it. */
  readonly foldedMessage?: string;
  /** The card's JSON with its first hop, for a report. `isSignedBy` verifies it. */
  readonly signedCard: string;
  readonly atMs: number;
  /** The stamp with which the owner has answered; "" for none. */
  readonly answer: string;
  /** All hops in order. Their signatures were verified. The last hop is from this nara. */
  readonly hops: readonly PostcardHop[];
}

/** A postcard on its way. Nothing is certain about its way before it comes home. */
export interface PostcardUnderWay {
  readonly id: string;
  readonly message: string;
  readonly sentAtMs: number;
  /** The first carrier; "" until it has answered. */
  readonly takenBy: string;
  /** Naras that have reported a postcard of this nara since then. */
  readonly seenBy: readonly string[];
  /** It has been under way for more than 300 s. It may still come home. */
  readonly isLost: boolean;
}

export interface PostcardHome {
  readonly id: string;
  readonly message: string;
  readonly sentAtMs: number;
  readonly homeAtMs: number;
  /** All hops in order. Their signatures were verified. The last hop is from this nara. */
  readonly hops: readonly PostcardHop[];
}

export interface PostcardHop {
  readonly nara: string;
  /** Usually an emoji, but a nara can write any text. */
  readonly stamp: string;
  /** Time by the clock of that nara. */
  readonly atMs: number;
  /** Base64. */
  readonly signature: string;
}

/** Postcards of others that can still be read. */
const maxCarried = 20;

/** Adds a postcard that this nara has sent on to the front of the list. */
export function withCarried(
  list: readonly CarriedPostcard[],
  card: Postcard,
  from: Accountable,
  atMs: number,
): readonly CarriedPostcard[] {
  const { id } = card;
  const message = cleanText(card.message);
  // A postcard that did not come home may be sent again, with another id.
  const others = list.filter(
    (other) => other.id !== id && (other.from.key !== from.key || other.message !== message),
  );
  const signedCard = encodeGo(postcard, { ...card, hops: hopsOf(card).slice(0, 1) });
  const carried = { id, from, message, signedCard, atMs, answer: "", hops: shownHops(card) };
  return [carried, ...others].slice(0, maxCarried);
}

export const shownHops = (card: Postcard): readonly PostcardHop[] =>
  hopsOf(card).map(({ nara, stamp, timestamp, signature }) => ({
    nara,
    stamp,
    signature,
    atMs: Number(timestamp) * 1000,
  }));
