/** Chooses the next carrier of a postcard (docs/reference/protocol/mesh-runtime-checkpoints.md §2, Next). */

import { maxPostcardHops } from "../../base/limits.ts";
import { accept, type Outcome, refuse } from "../../base/outcome.ts";
import { compareUtf8 } from "../../codec/utf8.ts";
import { type Coordinate, distanceMs, isFinitePlace } from "../../identity/barrio.ts";
import type { Postcard } from "../../mesh/wire/protocol.ts";
import { hopsOf } from "./chain.ts";

/** A neighbour that is online and can be called. */
export interface CarrierCandidate {
  readonly name: string;
  /** Its clout in the view of this nara; 0 if there is none. */
  readonly clout: number;
  /** Its place on the map of round trips, if known. */
  readonly place: Coordinate | undefined;
}

export interface RouteStart {
  readonly name: string;
  readonly place: Coordinate | undefined;
}

/**
 * The names of the best next carriers, in the order in which they are tried. Empty if the postcard
 * cannot go on. The first one is the reference's choice. Equal clout is sorted by name. The
 * originator comes last: the postcard goes home if nobody else is left, if all others refuse it, or
 * if it is full.
 */
export function rankNextCarriers(
  me: RouteStart,
  card: Postcard,
  online: readonly CarrierCandidate[],
): readonly string[] {
  const isFull = hopsOf(card).length >= maxPostcardHops - 1;
  const visited = new Set(hopsOf(card).map(({ nara }) => nara));
  // Sorting thousands of neighbours would take much longer than keeping the best ones.
  let best: readonly RankedCarrier[] = [];
  for (const { name, clout, place } of isFull ? [] : online) {
    if (name === me.name || name === card.originator || visited.has(name)) continue;
    const carrier = { name, clout: nearClout(clout, me.place, place) };
    const worst = best[maxCarriers - 1];
    if (worst === undefined || bestFirst(carrier, worst) < 0)
      best = [...best, carrier].sort(bestFirst).slice(0, maxCarriers);
  }
  const fresh = best.map(({ name }) => name);
  const canGoHome =
    me.name !== card.originator && online.some(({ name }) => name === card.originator);
  return canGoHome ? [...fresh, card.originator] : fresh;
}

type RankedCarrier = Pick<CarrierCandidate, "name" | "clout">;

const bestFirst = (one: RankedCarrier, other: RankedCarrier): number =>
  other.clout - one.clout || compareUtf8(one.name, other.name);

/** The reason why a peer has not accepted a postcard. */
export interface NotTaken {
  /** In the reference's words: `server returned 500`, `peer not registered: {id}`, … */
  readonly why: string;
  /** The postcard may be under way nevertheless, for instance after a timeout. */
  readonly mayTravel: boolean;
}

/** Number of naras that are tried before the originator. */
const maxCarriers = 3;

/**
 * Sends a postcard to the first nara that accepts it.
 *
 * If the postcard may be under way already, no other nara is tried. The refusal is that of the
 * first nara.
 *
 * @param names from `rankNextCarriers`
 * @returns the name of that nara
 */
export async function sendToFirstTaker(
  names: readonly string[],
  send: (name: string) => Promise<Outcome<void, NotTaken>>,
): Promise<Outcome<string, { readonly name: string; readonly why: string }>> {
  let first: { name: string; why: string } | undefined;
  for (const name of names) {
    const sent = await send(name);
    if (sent.ok) return accept(name);
    first ??= { name, why: sent.refusal.why };
    if (sent.refusal.mayTravel) break;
  }
  return refuse(first ?? { name: "", why: "" });
}

/** Refusals for the nara that has sent the postcard (§2, Receive). */
export const stuckText = "journey stuck - no next nara available";
export const forwardText = (name: string, why: string): string =>
  `failed to forward to ${name}: ${why}`;

/** Whether a refusal says that the nara has signed the postcard, and the journey has ended after it. */
export const wasCarried = (why: string): boolean =>
  why.includes(stuckText) || why.includes("failed to forward to ");

/**
 * The part of their clout that very distant naras keep, and how fast the rest decreases with
 * distance, ms (docs/reference/protocol/events-and-ledger.md §8, Proximity).
 */
const farShare = 0.7;
const fadingMs = 100;

/** Reduces clout by distance, for choosing a near neighbour. Unchanged if a coordinate is not known. */
export function nearClout(
  clout: number,
  me: Coordinate | undefined,
  peer: Coordinate | undefined,
): number {
  const ms = isKnown(me) && isKnown(peer) ? distanceMs(me, peer) : undefined;
  if (ms === undefined) return clout;
  return clout * (farShare + (1 - farShare) * Math.exp(-ms / fadingMs));
}

const isKnown = (place: Coordinate | undefined): boolean =>
  place !== undefined && isFinitePlace(place);
