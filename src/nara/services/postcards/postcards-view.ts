/**
 * View models for postcards. A postcard is forwarded from nara to nara (its carriers), and finally
 * returns to its author. Each carrier appends a hop: a signed entry with a stamp.
 */

import type { NaraName, TextBy } from "../../base/authorship.ts";
import { encodeGo } from "../../codec/go-types.ts";
import { cleanText } from "../../codec/written-text.ts";
import { type Postcard, postcard } from "../../mesh/wire/protocol.ts";
import { addresseeOf, hopsOf, type PostcardSigner } from "./signature-chain.ts";

/**
 * The postcards that this nara has sent or carried
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §2).
 *
 * @category View
 */
export interface PostcardsView {
  /** Own postcards that have not returned, newest first. */
  readonly underWay: readonly PendingPostcard[];
  /** The last 100 own postcards that have returned, newest first. */
  readonly home: readonly CompletedPostcard[];
  /** The number of other naras' postcards that this nara has forwarded since startup. */
  readonly carried: number;
  /** The most recently forwarded postcards, newest first. */
  readonly carriedCards: readonly CarriedPostcard[];
}

/**
 * A postcard of another nara that this nara has forwarded.
 *
 * @category View
 */
export interface CarriedPostcard {
  readonly id: string;
  readonly from: PostcardSigner;
  /**
   * If `from` has only forwarded the postcard: the author that it names, without any proof. Only the
   * gate reads it.
   *
   * @internal
   */
  readonly claimedAuthor?: NaraName;
  /** The text. Empty if the text is in `foldedMessage` instead. */
  readonly message: TextBy<"from">;
  /** The text of a stranger's postcard, which the page hides until the user chooses to read it. */
  readonly foldedMessage?: TextBy<"from">;
  /** The visitor whom a resident's welcome names in its text. */
  readonly addressee?: NaraName;
  /** The postcard's JSON up to its first hop, as proof for an abuse report. */
  readonly signedCard: string;
  readonly atMs: number;
  /** The stamp that the user sent in reply, if any. */
  readonly answer: string | undefined;
  /** All hops in order, with verified signatures. The last hop is this nara's. */
  readonly hops: readonly PostcardHop[];
}

/**
 * An own postcard in transit. Its route is only known for certain once it returns.
 *
 * @category View
 */
export interface PendingPostcard {
  readonly id: string;
  readonly message: string;
  readonly sentAtMs: number;
  /** The first carrier. Undefined until a carrier has accepted the postcard. */
  readonly takenBy: NaraName | undefined;
  /** The naras that have reported forwarding a postcard of this nara since `sentAtMs`. */
  readonly seenBy: readonly NaraName[];
  /** Whether the postcard has been in transit for more than 300 s. It may still return. */
  readonly isLost: boolean;
}

/**
 * An own postcard that has returned.
 *
 * @category View
 */
export interface CompletedPostcard {
  readonly id: string;
  readonly message: string;
  readonly sentAtMs: number;
  readonly homeAtMs: number;
  /** All hops in order, with verified signatures. The last hop is this nara's. */
  readonly hops: readonly PostcardHop[];
}

/**
 * The stamp of one nara on a postcard.
 *
 * @category View
 */
export interface PostcardHop {
  readonly nara: NaraName;
  /** Usually an emoji, but a carrier can supply any text. */
  readonly stamp: TextBy<"anybody">;
  /** The time of the hop, according to the carrier's clock. */
  readonly atMs: number;
  /** Base64. */
  readonly signature: string;
}

/** The maximum length of `PostcardsView.carriedCards`. */
const maxCarried = 20;

/** Returns `list` with a newly forwarded postcard at the front. */
export function withCarried(
  list: readonly CarriedPostcard[],
  card: Postcard,
  from: PostcardSigner,
  atMs: number,
): readonly CarriedPostcard[] {
  const { id } = card;
  const message = cleanText(card.message);
  // Deduplicate by author and text too, because a lost postcard may be resent with a new id.
  const others = list.filter(
    (listed) => listed.id !== id && (listed.from.key !== from.key || listed.message !== message),
  );
  const signedCard = encodeGo(postcard, { ...card, hops: hopsOf(card).slice(0, 1) });
  const carried = { id, from, message, signedCard, atMs, answer: undefined, hops: shownHops(card) };
  const addressee = addresseeOf(card);
  const claim = from.role === "forwarder" && { claimedAuthor: card.originator };
  return [{ ...carried, ...claim, ...(addressee && { addressee }) }, ...others].slice(
    0,
    maxCarried,
  );
}

export const shownHops = (card: Postcard): readonly PostcardHop[] =>
  hopsOf(card).map(({ nara, stamp, timestamp, signature }) => ({
    nara,
    stamp,
    signature,
    atMs: Number(timestamp) * 1000,
  }));
