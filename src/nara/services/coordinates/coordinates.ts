/**
 * Computes this nara's network coordinate with the Vivaldi algorithm (Dabek et al., SIGCOMM 2004),
 * so that the distance between two coordinates estimates their round-trip time. Distances and
 * errors are in milliseconds (docs/reference/protocol/presence-and-life.md §6).
 *
 * Every 30 s, the nara pings one neighbour, adjusts its coordinate, and emits a signed `ping`
 * event. If the request goes through a relay, the measured time includes that detour.
 */

import { maxCoordinateError, maxCoordinateMs } from "../../base/limits.ts";
import { detach } from "../../base/listeners.ts";
import { secondsOf } from "../../base/nanoseconds.ts";
import type { Random } from "../../base/ports.ts";
import { ping } from "../../events/ping.ts";
import { type Coordinate, distanceMs } from "../../identity/barrio.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import { isPossibleCoordinate } from "../../neighbours/status.ts";
import { builtInService, type ServiceContext } from "../../runtime/service.ts";
import { presenceService } from "../presence/presence.ts";

export const coordinatesService = builtInService({
  name: "coordinates",
  needs: { presence: presenceService },
  setup(nara, { presence }) {
    const { me, clock, random, mesh } = nara;
    const triedAtS = new Map<string, number>();
    let coordinate = initialCoordinate(random);
    let wasReachable = false;
    let isPinging = false;

    const chooseTarget = (): Neighbour | undefined => {
      const reachable = presence.neighboursToCall().filter((neighbour) => canPing(nara, neighbour));
      const names = new Set(reachable.map(({ name }) => name));
      for (const name of [...triedAtS.keys()]) if (!names.has(name)) triedAtS.delete(name);
      const nowS = secondsOf(clock.nowNs());
      const name = chooseNextPing(
        reachable.map((neighbour) => ({
          name: neighbour.name,
          triedAtS: triedAtS.get(neighbour.name),
          error: neighbour.status.coordinates?.error,
        })),
        nowS,
        random,
      );
      if (name !== undefined) triedAtS.set(name, nowS);
      return reachable.find((neighbour) => neighbour.name === name);
    };

    const pingNext = async (): Promise<void> => {
      const chosen = chooseTarget();
      if (chosen === undefined) return;
      const { name } = chosen;
      const response = await mesh.client.pingProvenAddress(name);
      const rttMs = response.ok ? roundToTenths(response.value.rttMs) : 0;
      if (rttMs <= 0) return;
      const peer = chosen.status.coordinates ?? (await fetchCoordinate(nara, name));
      if (peer !== undefined)
        coordinate = clampToMap(updateCoordinate(coordinate, peer, rttMs, random));
      presence.noteRoundTrip(name, rttMs);
      nara.emit(ping, { observer: me.name, target: name, rtt: rttMs });
    };

    const startPing = (): void => {
      if (isPinging) return;
      isPinging = true;
      detach(
        pingNext().finally(() => {
          isPinging = false;
        }),
        nara.log,
      );
    };

    /**
     * Returns the coordinate to publish, or undefined if this nara has never had a mesh address.
     */
    const publishedCoordinate = (): Coordinate | undefined => {
      wasReachable ||= mesh.address() !== undefined;
      return wasReachable ? coordinate : undefined;
    };

    presence.contributeToStatus({ coordinates: publishedCoordinate });
    return {
      place: publishedCoordinate,
      start() {
        nara.after(firstPingMs, () => {
          startPing();
          nara.every(() => pingPeriodMs, startPing);
        });
      },
    };
  },
});

const canPing = ({ mesh }: ServiceContext, neighbour: Neighbour): boolean =>
  isOnline(neighbour) && mesh.peers.isProven(neighbour.name);

/**
 * Requests the coordinate of a neighbour that has not published one. The response is unsigned, like
 * a ping response.
 */
async function fetchCoordinate(
  { mesh }: ServiceContext,
  name: string,
): Promise<Coordinate | undefined> {
  const response = await mesh.client.fetchCoordinates(name);
  return response.ok && response.value !== undefined && isPossibleCoordinate(response.value)
    ? response.value
    : undefined;
}

/**
 * Rounds to the 0.1 ms precision of a `ping` event (docs/reference/protocol/events-and-ledger.md
 * §2).
 */
const roundToTenths = (ms: number): number => Math.round(ms * 10) / 10;

/** The delay between startup and the first ping (§6). */
const firstPingMs = 30_000;
export const pingPeriodMs = 30_000;

/**
 * Parameters of the ping priority (§6): the priority of a neighbour that was never pinged, the
 * maximum jitter, and the threshold and factor of the bonus for a coordinate with a high error.
 */
const neverPingedPriority = 1000;
const priorityJitter = 10;
const inaccurateError = 0.5;
const inaccuracyFactor = 100;

/** An online neighbour with a mesh address. */
export interface PingTarget {
  readonly name: string;
  /**
   * The time of the last ping attempt in Unix seconds, if any. Failed attempts count too, so that
   * an unreachable neighbour cannot keep the highest priority and starve all other targets.
   */
  readonly triedAtS: number | undefined;
  /** The estimated error of the neighbour's coordinate, if known. */
  readonly error: number | undefined;
}

/** Returns the name of the neighbour to ping next, or undefined if there are no targets. */
export function chooseNextPing(
  targets: readonly PingTarget[],
  nowS: number,
  random: Pick<Random, "fraction">,
): string | undefined {
  let best: { name: string; priority: number } | undefined;
  for (const target of targets) {
    const priority = priorityOf(target, nowS) + random.fraction() * priorityJitter;
    if (best === undefined || priority > best.priority) best = { name: target.name, priority };
  }
  return best?.name;
}

function priorityOf({ triedAtS, error = 0 }: PingTarget, nowS: number): number {
  if (triedAtS === undefined) return neverPingedPriority;
  return nowS - triedAtS + (error > inaccurateError ? error * inaccuracyFactor : 0);
}

type Fraction = Pick<Random, "fraction">;

/**
 * `correction` is the fraction of the prediction error that one ping corrects. `heightShare` is the
 * fraction of that step that is applied to the coordinate's height, which models the latency of the
 * nara's access link (§6).
 */
const correction = 0.25;
const heightShare = 0.1;
const minHeightMs = 1e-5;
const startingError = 1;
const minError = 0.001;
/** Replaces an error sum of 0, to avoid a division by zero. */
const minErrorSum = 0.001;
const startingRadiusMs = 0.001;
/** Two coordinates closer than this count as identical, and move apart in a random direction. */
const sameSpotMs = 0.0001;

/**
 * Returns a random coordinate near the origin, so that new naras do not start at the same point.
 */
export function initialCoordinate(random: Fraction): Coordinate {
  const direction = randomDirection(random);
  const radius = random.fraction() * startingRadiusMs;
  return {
    x: radius * direction.x,
    y: radius * direction.y,
    height: minHeightMs,
    error: startingError,
  };
}

/**
 * Performs one Vivaldi update, and returns the new coordinate. Returns `me` if `rttMs` is not
 * positive.
 */
export function updateCoordinate(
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
    error: Math.min(maxCoordinateError, Math.max(minError, error)),
  };
}

/**
 * Clamps a coordinate to the range that other naras accept. Otherwise a peer could push this nara
 * out of that range by reporting false coordinates.
 */
export const clampToMap = ({ x, y, height, error }: Coordinate): Coordinate => ({
  x: Math.min(maxCoordinateMs, Math.max(-maxCoordinateMs, x)),
  y: Math.min(maxCoordinateMs, Math.max(-maxCoordinateMs, y)),
  height: Math.min(maxCoordinateMs, height),
  error,
});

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
