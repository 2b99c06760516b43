/**
 * The Vivaldi algorithm: each ping moves the place of a nara a little
 * (docs/reference/protocol/presence-and-life.md §6). Distances and the error are in milliseconds.
 */

import { maxCoordinateMs } from "../../base/limits.ts";
import type { Random } from "../../base/ports.ts";
import type { Coordinate } from "../../identity/barrio.ts";
import { distanceMs } from "../../projections/proximity.ts";

type Fraction = Pick<Random, "fraction">;

/**
 * Share of the difference that one ping corrects, and the part of it that changes the height (§6).
 */
const correction = 0.25;
const heightShare = 0.1;
const minHeightMs = 1e-5;
const startingError = 1;
const minError = 0.001;
export const maxError = 2;
/** Used instead of a sum of errors that is 0. */
const minErrorSum = 0.001;
const startingRadiusMs = 0.001;
/** If two naras are nearer than this, the direction is random. */
const sameSpotMs = 0.0001;

/** The first place of a nara: near the middle, but not where others are. */
export function startingPlace(random: Fraction): Coordinate {
  const direction = randomDirection(random);
  const radius = random.fraction() * startingRadiusMs;
  return {
    x: radius * direction.x,
    y: radius * direction.y,
    height: minHeightMs,
    error: startingError,
  };
}

/** The place after a ping; unchanged if the round trip is not above 0. */
export function moveByPing(
  me: Coordinate,
  peer: Coordinate,
  rttMs: number,
  random: Fraction,
): Coordinate {
  const expected = distanceMs(me, peer);
  if (expected === undefined || rttMs <= 0) return me;
  const differenceMs = rttMs - expected;
  const weight = me.error / (me.error + peer.error || minErrorSum);
  const error = me.error * correction * weight + Math.abs(differenceMs) * (1 - correction * weight);
  const step = correction * weight * differenceMs;
  const direction = directionFrom(peer, me, random);
  return {
    x: me.x + direction.x * step,
    y: me.y + direction.y * step,
    height: Math.max(minHeightMs, me.height + step * heightShare),
    error: Math.min(maxError, Math.max(minError, error)),
  };
}

/**
 * Limits a place to values that other naras accept. Otherwise lies of peers could move it out of
 * this range.
 */
export const clampToMap = ({ x, y, height, error }: Coordinate): Coordinate => ({
  x: Math.min(maxCoordinateMs, Math.max(-maxCoordinateMs, x)),
  y: Math.min(maxCoordinateMs, Math.max(-maxCoordinateMs, y)),
  height: Math.min(maxCoordinateMs, height),
  error,
});

/** Whether other naras accept this place. */
export const isOnTheMap = ({ x, y, height, error }: Coordinate): boolean =>
  [Math.abs(x), Math.abs(y), height, error].every((ms) => ms >= 0 && ms <= maxCoordinateMs);

/** Weight of a new round trip in the average (§6). */
const newShare = 0.3;

/** @param before the average so far; 0 if there is none */
export const averageRtt = (before: number, rttMs: number): number =>
  before === 0 ? rttMs : newShare * rttMs + (1 - newShare) * before;

interface Direction {
  readonly x: number;
  readonly y: number;
}

function directionFrom(from: Coordinate, to: Coordinate, random: Fraction): Direction {
  const [dx, dy] = [to.x - from.x, to.y - from.y];
  const length = Math.sqrt(dx * dx + dy * dy);
  return length > sameSpotMs ? { x: dx / length, y: dy / length } : randomDirection(random);
}

function randomDirection(random: Fraction): Direction {
  const angle = random.fraction() * 2 * Math.PI;
  return { x: Math.cos(angle), y: Math.sin(angle) };
}
