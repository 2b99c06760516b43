/**
 * Remembers journeys of postcards: those that this nara has started, those of others that it has
 * carried and that have not ended, and its own postcards that came home
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §2). This file sends no messages.
 */
import { BoundedMap } from "../../base/bounded-map.ts";
import { maxFieldBytes, maxPostcardHops, maxStringBytes } from "../../base/limits.ts";
import { msOf, nsPerS } from "../../base/nanoseconds.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import type { Crypto, KeyPair } from "../../base/ports.ts";
import { utf8Length } from "../../codec/utf8.ts";
import type { SocialPayload } from "../../events/social.ts";
import { isValidPeerName } from "../../identity/names.ts";
import type { Postcard } from "../../mesh/wire/protocol.ts";
import { chainFault, hasVisited, hopsOf, isComplete, withHop } from "./chain.ts";
import type { JourneyNotice } from "./notice.ts";
import { type PostcardsView, type PostcardUnderWay, shownHops } from "./postcards-view.ts";

/**
 * Journeys of others are forgotten after this time. Expired ones are searched in this period (§2,
 * Sweep).
 */
export const journeyTimeoutMs = 300_000;
export const journeySweepMs = 30_000;
/** Own postcards that are kept after they came home (§2, Complete). */
const keptJourneys = 100;
/**
 * Largest number of journeys that have not ended. If there are more own ones, the oldest is
 * forgotten. If there are more of others, new ones are refused.
 */
const maxStarted = 100;
const maxPending = 1000;
/** Names that are remembered for one postcard. */
const maxSightings = 20;
/** The reference fails if an id is shorter (§2, Weaknesses, Know and avoid). */
const minIdBytes = 8;
/** A stamp is one emoji, and those of the reference have up to 4 bytes (§2, Next). */
const maxStampBytes = 32;

/** How much a postcard adds to the buzz (docs/reference/protocol/presence-and-life.md §4). */
export const buzzOfPassing = 2;
export const buzzOfHomecoming = 10;

export interface PendingJourney {
  readonly id: string;
  /** Undefined unless the originator is proven. */
  readonly author: string | undefined;
  /** Monotonic milliseconds. The times of own postcards are Unix milliseconds. */
  readonly sinceMs: number;
}

export type Journeys = ReturnType<typeof createJourneys>;

export function createJourneys(me: string) {
  const started = new BoundedMap<string, PostcardUnderWay>(maxStarted);
  const pending = new Map<string, PendingJourney>();
  let home: readonly { card: Postcard; sentAtMs: number; homeAtMs: number }[] = [];

  const update = (id: string, changes: Partial<PostcardUnderWay>): void => {
    const journey = started.get(id);
    if (journey !== undefined) Object.assign(journey, changes);
  };

  const checkOwn = (card: Postcard): string | undefined => {
    if (hopsOf(card).length === 0) return "nobody has carried this postcard";
    const mine = started.get(card.id);
    return mine?.message === card.message ? undefined : "not a postcard of mine that is under way";
  };

  return {
    /** Remembers a new postcard of this nara. Only remembered postcards can come home. */
    start: ({ id, message }: Postcard, sentAtMs: number) =>
      started.set(id, { id, message, sentAtMs, takenBy: "", seenBy: [], isLost: false }),
    markTaken: (id: string, takenBy: string) => update(id, { takenBy }),
    /**
     * Another nara has reported a postcard of this one, but not which one. So the report is only used
     * while a single postcard is under way.
     *
     * @returns whether the view has changed
     */
    addSighting(by: string, atMs: number, nowMs: number): boolean {
      const [only, second] = [...started.values()].filter((journey) => !isOver(journey, nowMs));
      if (only === undefined || second !== undefined) return false;
      const { id, sentAtMs, seenBy } = only;
      if (atMs < sentAtMs || seenBy.includes(by) || seenBy.length >= maxSightings) return false;
      update(id, { seenBy: [...seenBy, by] });
      return true;
    },
    /** Marks own postcards as lost that are under way for too long. @returns whether there was one */
    markLost(nowMs: number): boolean {
      const lost = [...started.values()].filter((card) => !card.isLost && isOver(card, nowMs));
      for (const { id } of lost) update(id, { isLost: true });
      return lost.length > 0;
    },
    /** `lost` also if no nara has confirmed that it has the postcard. It may still come home. */
    progressOf(id: string): "home" | "travelling" | "lost" {
      if (home.some(({ card }) => card.id === id)) return "home";
      const journey = started.get(id);
      if (journey === undefined || journey.isLost) return "lost";
      return journey.takenBy !== "" || journey.seenBy.length > 0 ? "travelling" : "lost";
    },
    /** Forgets a postcard that no other nara has accepted. */
    forget: (id: string) => void started.delete(id),
    /**
     * Checks a received postcard before its chain is verified. Undefined if it is accepted.
     *
     * @param sender the nara that has sent the request with the postcard
     */
    whyNotTaken(card: Postcard, sender: string): string | undefined {
      const invalid = whyInvalid(card);
      if (invalid !== undefined) return invalid;
      if ((hopsOf(card).at(-1)?.nara ?? card.originator) !== sender) {
        return `${sender} is not the last signer`;
      }
      // A Go nara signs any card that names it as the originator, so such a hop proves nothing.
      if (hasVisited(card, card.originator)) return "this postcard has come home already";
      if (card.originator === me) return checkOwn(card);
      if (pending.has(card.id) || hasVisited(card, me)) return "this postcard came by before";
      return pending.size < maxPending ? undefined : "too many postcards are under way";
    },
    /** Remembers a postcard of another nara, which this one has signed. */
    addPending: (journey: PendingJourney) => void pending.set(journey.id, journey),
    /** Remembers a postcard of this nara that has come home. */
    complete(card: Postcard, homeAtMs: number): void {
      const sentAtMs = started.get(card.id)?.sentAtMs ?? homeAtMs;
      started.delete(card.id);
      home = [{ card, sentAtMs, homeAtMs }, ...home].slice(0, keptJourneys);
    },
    /**
     * Ends the journey that a notice names.
     *
     * @returns its author; undefined if the author is unproven or the journey is unknown
     */
    endPending({ journey_id }: JourneyNotice): string | undefined {
      const journey = pending.get(journey_id);
      pending.delete(journey_id);
      return journey?.author;
    },
    /** Forgets the journeys of others that were received too long ago, and returns them. */
    removeExpired(nowMs: number): readonly PendingJourney[] {
      const over = [...pending.values()].filter(
        ({ sinceMs }) => nowMs - sinceMs > journeyTimeoutMs,
      );
      for (const { id } of over) pending.delete(id);
      return over;
    },
    isPending: (id: string) => pending.has(id),
    /** The postcards that came home, the latest first. */
    gallery: (): readonly Postcard[] => home.map(({ card }) => card),
    view: (): Pick<PostcardsView, "underWay" | "home"> => ({
      underWay: [...started.values()].map((journey) => ({ ...journey })).reverse(),
      home: home.map(({ card, ...times }) => ({
        id: card.id,
        message: card.message,
        hops: shownHops(card),
        ...times,
      })),
    }),
  };
}

const isOver = ({ sentAtMs }: PostcardUnderWay, nowMs: number): boolean =>
  nowMs - sentAtMs > journeyTimeoutMs;

export type JourneyReason = "journey-pass" | "journey-complete" | "journey-timeout";

/** The payload of an event about a journey (§2, Events). */
export const journeyPayload = (
  me: string,
  originator: string,
  reason: JourneyReason,
): Partial<SocialPayload> => ({ type: "observation", actor: me, target: originator, reason });

function whyInvalid(card: Postcard): string | undefined {
  const hops = hopsOf(card);
  const idBytes = utf8Length(card.id);
  if (idBytes < minIdBytes || idBytes > maxFieldBytes)
    return "the postcard id has an invalid length";
  if (utf8Length(card.message) > maxStringBytes) return "postcard message is too long";
  if (!isValidPeerName(card.originator)) return "the originator's name is not valid";
  if (hops.length >= maxPostcardHops) return "postcard has too many hops";
  const isLong = hops.some(
    ({ nara, signature, stamp }) =>
      utf8Length(stamp) > maxStampBytes ||
      [nara, signature].some((field) => utf8Length(field) > maxFieldBytes),
  );
  return isLong ? "postcard hop is too long" : undefined;
}

interface ReceivePostcardDeps {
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
 * Verifies a postcard, adds the hop of this nara, and remembers it (§2, Receive). A refusal is sent to the sender.
 *
 * @param sender the nara that has sent the request with the postcard
 * @param author the originator, if it is proven
 */
export async function receivePostcard(
  deps: ReceivePostcardDeps,
  card: Postcard,
  sender: string,
  author?: string,
): Promise<Outcome<ReceivedPostcard>> {
  const { me, keyPair, journeys } = deps;
  const refusalBefore = journeys.whyNotTaken(card, sender);
  if (refusalBefore !== undefined) return refuse(refusalBefore);
  const fault = await chainFault(card, deps.keyOf, deps.verify);
  if (fault !== undefined) return refuse(`chain verification failed: ${fault}`);
  // Another copy may have arrived while this one was verified.
  const refusalAfter = journeys.whyNotTaken(card, sender);
  if (refusalAfter !== undefined) return refuse(refusalAfter);
  const signed = withHop(card, me, keyPair, deps.nowNs() / nsPerS);
  const isHome = isComplete(signed);
  if (isHome) journeys.complete(signed, msOf(deps.nowNs()));
  else journeys.addPending({ id: card.id, author, sinceMs: deps.monotonicMs() });
  return accept({ card: signed, isHome });
}
