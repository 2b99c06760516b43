/**
 * Tracks postcard journeys (docs/reference/protocol/mesh-runtime-checkpoints.md §2). This module
 * holds state and validates incoming postcards, but sends no messages. There are three kinds of
 * journey:
 *
 * - started: this nara's own postcards in transit;
 * - pending: postcards of other naras that this nara has forwarded, and that have not returned yet;
 * - home: this nara's own postcards that have returned.
 */
import { BoundedMap } from "../../base/bounded-map.ts";
import { maxFieldBytes, maxPostcardHops, maxStringBytes } from "../../base/limits.ts";
import { msOf, nsPerS } from "../../base/nanoseconds.ts";
import type { Crypto, KeyPair } from "../../base/ports.ts";
import { err, ok, type Result } from "../../base/result.ts";
import { utf8Length } from "../../codec/utf8.ts";
import type { JourneyReason } from "../../events/journey-steps.ts";
import type { SocialPayload } from "../../events/social.ts";
import { isValidPeerName } from "../../identity/names.ts";
import type { Postcard } from "../../mesh/wire/protocol.ts";
import type { JourneyNotice } from "./completion-notice.ts";
import { type PendingPostcard, type PostcardsView, shownHops } from "./postcards-view.ts";
import { hasVisited, hopsOf, isComplete, validateChain, withHop } from "./signature-chain.ts";

/**
 * The TTL of a pending journey, and the interval of the sweep that removes expired ones (§2,
 * Receiving this notice).
 */
export const journeyTimeoutMs = 300_000;
export const journeySweepMs = 30_000;
/** The maximum number of returned postcards that are retained (§2, Complete). */
const maxReturned = 100;
/**
 * Limits on unfinished journeys. At `maxStarted`, the oldest own journey is evicted. At
 * `maxPending`, new postcards of other naras are rejected.
 */
const maxStarted = 100;
const maxPending = 1000;
/** The maximum length of a postcard's `seenBy` list. */
const maxSightings = 20;
/** The Go reference implementation crashes on shorter ids (Weaknesses, Crashes and hangs). */
const minIdBytes = 8;
/**
 * The size limit of a stamp: the emoji that each forwarding nara adds to a postcard. The stamps of
 * the Go reference implementation have up to 4 bytes (§2, Next).
 */
const maxStampBytes = 32;

/**
 * The buzz gained by forwarding a postcard, and by the return of an own postcard
 * (docs/reference/protocol/presence-and-life.md §4).
 */
export const buzzOfPassing = 2;
export const buzzOfHomecoming = 10;

export interface PendingJourney {
  readonly id: string;
  /** The nara that earns the postcard's clout, if any. */
  readonly author: string | undefined;
  /** Whether a nara that is not believed in full has carried the postcard, or could have done so. */
  readonly hasUntrustedCarrier?: boolean;
  /** When this nara forwarded the postcard, in monotonic milliseconds. */
  readonly sinceMs: number;
}

/** The state of the postcards that this nara has sent or forwarded. */
export interface Journeys {
  /**
   * Registers a new postcard of this nara. A returning postcard is accepted only if it was
   * registered.
   */
  start(card: Postcard, sentAtMs: number): void;
  markTaken(id: string, takenBy: string): void;
  /**
   * Records that the nara `by` has reported forwarding a postcard of this nara. Such a notice
   * does not identify the postcard, so it is used only while exactly one postcard is in transit.
   * Returns whether anything changed.
   */
  addSighting(by: string, atMs: number, nowMs: number): boolean;
  /** Marks own postcards as lost if they have timed out. Returns whether any was marked. */
  markLost(nowMs: number): boolean;
  /**
   * Returns the state of an own postcard. It also counts as `lost` if no nara has confirmed
   * receiving it. A lost postcard may still return.
   */
  progressOf(id: string): "home" | "travelling" | "lost";
  /** Removes an own postcard that no carrier accepted. */
  forget(id: string): void;
  /**
   * Runs all checks on an incoming postcard except signature verification. Returns the reason for
   * rejecting it, or undefined.
   *
   * @param sender The nara whose request delivered the postcard.
   */
  validateIncoming(card: Postcard, sender: string): string | undefined;
  /** Registers a postcard of another nara after this nara has added its hop. */
  addPending(journey: PendingJourney): void;
  /** Records that an own postcard has returned. */
  complete(card: Postcard, homeAtMs: number): void;
  /**
   * Ends a pending journey, after its originator has announced the postcard's return. Returns the
   * journey's `author`, or undefined if the journey is unknown.
   */
  endPending(notice: JourneyNotice): string | undefined;
  /** Removes the expired pending journeys, and returns them. */
  removeExpired(nowMs: number): readonly PendingJourney[];
  isPending(id: string): boolean;
  /** Returns the own postcards that have returned, newest first. */
  gallery(): readonly Postcard[];
  view(): Pick<PostcardsView, "underWay" | "home">;
}

export function createJourneys(me: string): Journeys {
  const started = new BoundedMap<string, PendingPostcard>(maxStarted);
  const pending = new Map<string, PendingJourney>();
  let home: readonly { card: Postcard; sentAtMs: number; homeAtMs: number }[] = [];

  const update = (id: string, changes: Partial<PendingPostcard>): void => {
    const journey = started.get(id);
    if (journey !== undefined) Object.assign(journey, changes);
  };

  const validateOwn = (card: Postcard): string | undefined => {
    if (hopsOf(card).length === 0) return "nobody has carried this postcard";
    const mine = started.get(card.id);
    return mine?.message === card.message ? undefined : "not a postcard of mine that is under way";
  };

  return {
    start: ({ id, message }, sentAtMs) =>
      started.set(id, { id, message, sentAtMs, takenBy: undefined, seenBy: [], isLost: false }),
    markTaken: (id, takenBy) => update(id, { takenBy }),
    addSighting(by, atMs, nowMs) {
      const [only, second] = [...started.values()].filter(
        (journey) => !hasTimedOut(journey, nowMs),
      );
      if (only === undefined || second !== undefined) return false;
      const { id, sentAtMs, seenBy } = only;
      if (atMs < sentAtMs || seenBy.includes(by) || seenBy.length >= maxSightings) return false;
      update(id, { seenBy: [...seenBy, by] });
      return true;
    },
    markLost(nowMs) {
      const lost = [...started.values()].filter((card) => !card.isLost && hasTimedOut(card, nowMs));
      for (const { id } of lost) update(id, { isLost: true });
      return lost.length > 0;
    },
    progressOf(id) {
      if (home.some(({ card }) => card.id === id)) return "home";
      const journey = started.get(id);
      if (journey === undefined || journey.isLost) return "lost";
      return journey.takenBy !== undefined || journey.seenBy.length > 0 ? "travelling" : "lost";
    },
    forget: (id) => void started.delete(id),
    validateIncoming(card, sender) {
      const invalid = validatePostcard(card);
      if (invalid !== undefined) return invalid;
      if ((hopsOf(card).at(-1)?.nara ?? card.originator) !== sender) {
        return `${sender} is not the last signer`;
      }
      // Reject a postcard that already has a hop (a signed forwarding entry) from its originator.
      // Such a hop is no proof of authorship, because a Go nara adds one to any postcard that names
      // it as the originator.
      if (hasVisited(card, card.originator)) return "this postcard has come home already";
      if (card.originator === me) return validateOwn(card);
      if (pending.has(card.id) || hasVisited(card, me)) return "this postcard came by before";
      return pending.size < maxPending ? undefined : "too many postcards are under way";
    },
    addPending: (journey) => void pending.set(journey.id, journey),
    complete(card, homeAtMs) {
      const sentAtMs = started.get(card.id)?.sentAtMs ?? homeAtMs;
      started.delete(card.id);
      home = [{ card, sentAtMs, homeAtMs }, ...home].slice(0, maxReturned);
    },
    endPending({ journey_id }) {
      const journey = pending.get(journey_id);
      pending.delete(journey_id);
      return journey?.author;
    },
    removeExpired(nowMs) {
      const expired = [...pending.values()].filter(
        ({ sinceMs }) => nowMs - sinceMs > journeyTimeoutMs,
      );
      for (const { id } of expired) pending.delete(id);
      return expired;
    },
    isPending: (id) => pending.has(id),
    gallery: () => home.map(({ card }) => card),
    view: () => ({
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

const hasTimedOut = ({ sentAtMs }: PendingPostcard, nowMs: number): boolean =>
  nowMs - sentAtMs > journeyTimeoutMs;

/** Builds the payload of a social event about a journey (§2, Events). */
export const journeyPayload = (
  me: string,
  originator: string,
  reason: JourneyReason,
): Partial<SocialPayload> => ({ type: "observation", actor: me, target: originator, reason });

function validatePostcard(card: Postcard): string | undefined {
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
  /** Returns the pinned key for a name, including this nara's own. */
  keyOf(name: string): Uint8Array | undefined;
  nowNs(): bigint;
  monotonicMs(): number;
}

export interface ReceivedPostcard {
  /** The postcard with this nara's hop appended. */
  readonly card: Postcard;
  /** True if this nara's own postcard has returned. Otherwise the postcard must be forwarded. */
  readonly isHome: boolean;
}

/**
 * Verifies an incoming postcard, appends this nara's hop, and records the journey (§2, Receive).
 * The error text is meant for the response to the sender.
 *
 * @param sender The nara whose request delivered the postcard.
 * @param credit Who earns the postcard's clout.
 */
export async function receivePostcard(
  deps: ReceivePostcardDeps,
  card: Postcard,
  sender: string,
  credit: Pick<PendingJourney, "author" | "hasUntrustedCarrier"> = { author: undefined },
): Promise<Result<ReceivedPostcard>> {
  const { me, keyPair, journeys } = deps;
  const errorBefore = journeys.validateIncoming(card, sender);
  if (errorBefore !== undefined) return err(errorBefore);
  const chainError = await validateChain(card, deps.keyOf, deps.verify);
  if (chainError !== undefined) return err(`chain verification failed: ${chainError}`);
  // Validate again, because a duplicate may have been accepted during signature verification.
  const errorAfter = journeys.validateIncoming(card, sender);
  if (errorAfter !== undefined) return err(errorAfter);
  const signed = withHop(card, me, keyPair, deps.nowNs() / nsPerS);
  const isHome = isComplete(signed);
  if (isHome) journeys.complete(signed, msOf(deps.nowNs()));
  else journeys.addPending({ ...credit, id: card.id, sinceMs: deps.monotonicMs() });
  return ok({ card: signed, isHome });
}
