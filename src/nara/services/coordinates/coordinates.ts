/**
 * Finds the place of this nara on a map of round trips. Every 30 s, it pings one neighbour. The
 * result moves its place a little (the Vivaldi algorithm, with distances and errors in milliseconds), and
 * is emitted as a signed `ping` event. If requests go through a relay,
 * the round trip includes the way through it. (docs/reference/protocol/presence-and-life.md §6)
 */
import { maxCoordinateMs } from "../../base/limits.ts";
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
    let place = startingPlace(random);
    let wasReachable = false;
    let isPinging = false;

    const chooseTarget = (): Neighbour | undefined => {
      const callable = presence.neighboursToCall().filter((neighbour) => canPing(nara, neighbour));
      const names = new Set(callable.map(({ name }) => name));
      for (const name of [...triedAtS.keys()]) if (!names.has(name)) triedAtS.delete(name);
      const nowS = secondsOf(clock.nowNs());
      const name = chooseNextPing(
        callable.map((neighbour) => ({
          name: neighbour.name,
          triedAtS: triedAtS.get(neighbour.name) ?? 0,
          error: neighbour.status.coordinates?.error,
        })),
        nowS,
        random,
      );
      if (name !== undefined) triedAtS.set(name, nowS);
      return callable.find((neighbour) => neighbour.name === name);
    };

    const pingOne = async (): Promise<void> => {
      const chosen = chooseTarget();
      if (chosen === undefined) return;
      const { name } = chosen;
      const answer = await mesh.client.pingProvenAddress(name);
      const rttMs = answer.ok ? roundToTenths(answer.value.rttMs) : 0;
      if (rttMs <= 0) return;
      const peer = chosen.status.coordinates ?? (await fetchPlace(nara, name));
      if (peer !== undefined) place = clampToMap(moveByPing(place, peer, rttMs, random));
      presence.noteRoundTrip(name, rttMs);
      nara.emit(ping, { observer: me.name, target: name, rtt: rttMs });
    };

    const startPing = (): void => {
      if (isPinging) return;
      isPinging = true;
      void pingOne().finally(() => {
        isPinging = false;
      });
    };

    /** Undefined if this nara never had a mesh address. */
    const publishedPlace = (): Coordinate | undefined => {
      wasReachable ||= mesh.address() !== "";
      return wasReachable ? place : undefined;
    };

    presence.contributeToStatus({ place: publishedPlace });
    return {
      place: publishedPlace,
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
 * Asks a neighbour for its place, if its Status contains none. The answer is not signed, like that
 * of a ping.
 */
async function fetchPlace({ mesh }: ServiceContext, name: string): Promise<Coordinate | undefined> {
  const answer = await mesh.client.fetchCoordinates(name);
  return answer.ok && answer.value !== undefined && isPossibleCoordinate(answer.value)
    ? answer.value
    : undefined;
}

/** The content of the event has tenths of a millisecond (docs/reference/protocol/events-and-ledger.md §2). */
const roundToTenths = (ms: number): number => Math.round(ms * 10) / 10;

/** The first ping is sent this long after the start. Then one is sent in each period (§6). */
const firstPingMs = 30_000;
export const pingPeriodMs = 30_000;

/**
 * How the priority is computed: its value for a neighbour that was never pinged, the size of the
 * random part, and the bonus for inaccurate coordinates (§6).
 */
const neverPingedPriority = 1000;
const randomPart = 10;
const inaccurateError = 0.5;
const inaccuracyFactor = 100;

/** An online neighbour with a mesh address. */
export interface PingTarget {
  readonly name: string;
  /**
   * Unix seconds of the last ping, answered or not; 0 for none. The reference only counts answered
   * pings, so one unreachable newcomer takes all its pings.
   */
  readonly triedAtS: number;
  /** The error of its coordinates, if known. */
  readonly error: number | undefined;
}

/** @returns the name of the neighbour; undefined if there is none */
export function chooseNextPing(
  targets: readonly PingTarget[],
  nowS: number,
  random: Pick<Random, "fraction">,
): string | undefined {
  let best: { name: string; priority: number } | undefined;
  for (const target of targets) {
    const priority = priorityOf(target, nowS) + random.fraction() * randomPart;
    if (best === undefined || priority > best.priority) best = { name: target.name, priority };
  }
  return best?.name;
}

function priorityOf({ triedAtS, error = 0 }: PingTarget, nowS: number): number {
  if (triedAtS === 0) return neverPingedPriority;
  return nowS - triedAtS + (error > inaccurateError ? error * inaccuracyFactor : 0);
}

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
