/**
 * How near a nara is, by its coordinate, and how that changes its clout
 * (docs/reference/protocol/presence-and-life.md §6; docs/reference/protocol/events-and-ledger.md §8, Proximity).
 */
import { type Coordinate, isFinitePlace } from "../identity/barrio.ts";

/** The expected round trip between two coordinates, ms; undefined if one is not known. */
export function distanceMs(
  left: Coordinate | undefined,
  right: Coordinate | undefined,
): number | undefined {
  if (left === undefined || right === undefined) return undefined;
  return Math.sqrt((left.x - right.x) ** 2 + (left.y - right.y) ** 2) + left.height + right.height;
}

/**
 * The part of their clout that very distant naras keep, and how fast the rest decreases with
 * distance, ms (§8).
 */
const farShare = 0.7;
const fadingMs = 100;

/**
 * Reduces clout by distance, for choosing a near neighbour. Unchanged if a coordinate is not known.
 */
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
