/**
 * Chooses the next carrier of a postcard: the nara to forward it to
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §2, Next).
 */

import { maxPostcardHops } from "../../base/limits.ts";
import { err, ok, type Result } from "../../base/result.ts";
import { compareUtf8 } from "../../codec/utf8.ts";
import { type Coordinate, distanceMs, isFiniteCoordinate } from "../../identity/barrio.ts";
import type { Postcard } from "../../mesh/wire/protocol.ts";
import { hopsOf } from "./signature-chain.ts";

/** A neighbour that is online and reachable over the mesh. */
export interface CarrierCandidate {
  readonly name: string;
  /** The clout that this nara gives the candidate, or 0. */
  readonly clout: number;
  /** The candidate's Vivaldi network coordinate, if known. */
  readonly place: Coordinate | undefined;
}

export interface RouteStart {
  readonly name: string;
  readonly place: Coordinate | undefined;
}

/**
 * Returns the names of the best next carriers, in the order in which to try them, or an empty list
 * if there is none. The first name is the one that the Go reference implementation would choose.
 * Ties are broken by name.
 * The originator comes last, so that the postcard returns when no other nara accepts it. At the hop
 * limit, the originator is the only choice.
 */
export function rankNextCarriers(
  me: RouteStart,
  card: Postcard,
  online: readonly CarrierCandidate[],
): readonly string[] {
  const isFull = hopsOf(card).length >= maxPostcardHops - 1;
  const visited = new Set(hopsOf(card).map(({ nara }) => nara));
  // Select the top candidates in one pass, which is much faster than sorting thousands of
  // neighbours.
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

const bestFirst = (a: RankedCarrier, b: RankedCarrier): number =>
  b.clout - a.clout || compareUtf8(a.name, b.name);

/** The error of an attempt to forward a postcard to a peer. */
export interface ForwardError {
  /**
   * The message, worded as in the Go reference implementation: `server returned 500`, `peer not
   * registered: {id}`, …
   */
  readonly message: string;
  /** Whether the postcard may be in transit despite the error, for example after a timeout. */
  readonly mayTravel: boolean;
}

/** The maximum number of carriers to try before the originator. */
const maxCarriers = 3;

/**
 * Tries the carriers in order until one accepts the postcard, and returns its name. Stops early if
 * the postcard may already be in transit, to avoid duplicating it. On failure, returns the first
 * carrier's error.
 *
 * @param names The result of `rankNextCarriers`.
 */
export async function sendToFirstAccepting(
  names: readonly string[],
  send: (name: string) => Promise<Result<void, ForwardError>>,
): Promise<Result<string, { readonly name: string; readonly message: string }>> {
  let first: { name: string; message: string } | undefined;
  for (const name of names) {
    const sent = await send(name);
    if (sent.ok) return ok(name);
    first ??= { name, message: sent.error.message };
    if (sent.error.mayTravel) break;
  }
  return err(first ?? { name: "", message: "" });
}

/** Error texts for the response to the nara that sent the postcard (§2, Receive). */
export const stuckText = "journey stuck - no next nara available";
/** Only our naras send this, and only before they have signed the postcard. */
export const noWayBackText = "no way back to the originator yet";
export const forwardText = (name: string, error: string): string =>
  `failed to forward to ${name}: ${error}`;

/**
 * Returns whether an error text means that the peer signed the postcard, and that the journey
 * failed at a later hop.
 */
export const wasCarried = (error: string): boolean =>
  error.includes(stuckText) || error.includes("failed to forward to ");

/**
 * Distance weighting (docs/reference/protocol/events-and-ledger.md §8, Proximity). `farShare` is
 * the fraction of clout that counts at any distance. The rest decays exponentially, with the
 * constant `decayMs`.
 */
const farShare = 0.7;
const decayMs = 100;

/**
 * Weights clout by network distance, to favour nearby neighbours. Returns `clout` unchanged if
 * either coordinate is unknown.
 */
export function nearClout(
  clout: number,
  me: Coordinate | undefined,
  peer: Coordinate | undefined,
): number {
  const ms = isKnown(me) && isKnown(peer) ? distanceMs(me, peer) : undefined;
  if (ms === undefined) return clout;
  return clout * (farShare + (1 - farShare) * Math.exp(-ms / decayMs));
}

const isKnown = (place: Coordinate | undefined): boolean =>
  place !== undefined && isFiniteCoordinate(place);
