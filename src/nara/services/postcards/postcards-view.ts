/** What the page shows about postcards, and the history from which that view is built. */

import { encodeGo } from "../../codec/go-types.ts";
import { cleanText } from "../../codec/written-text.ts";
import { type Postcard, postcard } from "../../mesh/wire/protocol.ts";
import { type Accountable, hopsOf } from "./chain.ts";
import { type Journeys, journeyTimeoutMs } from "./journeys.ts";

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

interface PostcardRecord {
  readonly sentAtMs: number;
  /** 0 until it has come home. */
  readonly homeAtMs: number;
  readonly takenBy: string;
  readonly seenBy: readonly string[];
  readonly isLost: boolean;
}

const newRecord: PostcardRecord = {
  sentAtMs: 0,
  homeAtMs: 0,
  takenBy: "",
  seenBy: [],
  isLost: false,
};
/** Names that are remembered for one postcard. */
const maxSightings = 20;
/** Postcards of others that can still be read. */
const maxCarried = 20;

/**
 * Remembers what the sender knows about its own postcards: when they were sent and came home, who
 * took them first, and who reported having seen one. Nobody knows where a postcard is before it
 * comes home.
 */
export function createPostcardHistory(journeys: Pick<Journeys, "underWay" | "gallery">) {
  const records = new Map<string, PostcardRecord>();
  let carriedCount = 0;
  let carriedCards: readonly CarriedPostcard[] = [];

  const recordOf = (id: string): PostcardRecord => records.get(id) ?? newRecord;
  const update = (id: string, changes: Partial<PostcardRecord>): void => {
    if (records.has(id)) records.set(id, { ...recordOf(id), ...changes });
  };
  const forgetOld = (): void => {
    const kept = new Set([
      ...journeys.underWay().map(({ card }) => card.id),
      ...journeys.gallery().map(({ id }) => id),
    ]);
    for (const id of [...records.keys()]) if (!kept.has(id)) records.delete(id);
  };

  return {
    sent(id: string, atMs: number): void {
      forgetOld();
      records.set(id, { ...newRecord, sentAtMs: atMs });
    },
    taken: (id: string, takenBy: string) => update(id, { takenBy }),
    cameHome: (id: string, homeAtMs: number) => update(id, { homeAtMs, isLost: false }),
    /**
     * Another nara has reported a postcard of this one, but not which one. So the report is only used
     * while a single postcard is under way.
     *
     * @returns whether the view has changed
     */
    addSighting(by: string, atMs: number, nowMs: number): boolean {
      const underWay = journeys.underWay().filter(({ card }) => !isOver(recordOf(card.id), nowMs));
      const [only] = underWay;
      if (only === undefined || underWay.length > 1) return false;
      const { sentAtMs, seenBy } = recordOf(only.card.id);
      if (atMs < sentAtMs || seenBy.includes(by) || seenBy.length >= maxSightings) return false;
      update(only.card.id, { seenBy: [...seenBy, by] });
      return true;
    },
    /** Marks postcards as lost that are under way for too long. @returns whether there was one */
    markLost(nowMs: number): boolean {
      const lost = journeys.underWay().filter(({ card }) => {
        const record = recordOf(card.id);
        return !record.isLost && isOver(record, nowMs);
      });
      for (const { card } of lost) update(card.id, { isLost: true });
      return lost.length > 0;
    },
    /** This nara has sent on a postcard of another one. A card that nobody answers for is only counted. */
    carried(carriedCard: Postcard, from: Accountable | undefined, atMs: number): void {
      carriedCount += 1;
      if (from === undefined) return;
      const { id } = carriedCard;
      const message = cleanText(carriedCard.message);
      // A postcard that did not come home may be sent again, with another id.
      const others = carriedCards.filter(
        (card) => card.id !== id && (card.from.key !== from.key || card.message !== message),
      );
      const hops = shownHops(carriedCard);
      const signedCard = encodeGo(postcard, {
        ...carriedCard,
        hops: hopsOf(carriedCard).slice(0, 1),
      });
      const card = { id, from, message, signedCard, atMs, answer: "", hops };
      carriedCards = [card, ...others].slice(0, maxCarried);
    },
    /** The owner has answered a carried postcard with a stamp. */
    markAnswered(id: string, stamp: string): void {
      carriedCards = carriedCards.map((card) =>
        card.id === id ? { ...card, answer: stamp } : card,
      );
    },
    isHome: (id: string) => recordOf(id).homeAtMs !== 0,
    view: (): PostcardsView => ({
      underWay: journeys
        .underWay()
        .map(({ card }): PostcardUnderWay => {
          const { sentAtMs, takenBy, seenBy, isLost } = recordOf(card.id);
          return { id: card.id, message: card.message, sentAtMs, takenBy, seenBy, isLost };
        })
        .reverse(),
      home: journeys.gallery().map((card): PostcardHome => {
        const { sentAtMs, homeAtMs } = recordOf(card.id);
        return { id: card.id, message: card.message, sentAtMs, homeAtMs, hops: shownHops(card) };
      }),
      carried: carriedCount,
      carriedCards,
    }),
  };
}

const shownHops = (card: Postcard): readonly PostcardHop[] =>
  hopsOf(card).map(({ nara, stamp, timestamp, signature }) => ({
    nara,
    stamp,
    signature,
    atMs: Number(timestamp) * 1000,
  }));

const isOver = ({ sentAtMs }: PostcardRecord, nowMs: number): boolean =>
  nowMs - sentAtMs > journeyTimeoutMs;
