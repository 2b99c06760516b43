/**
 * Finds the place of this nara on a map of round trips. Every 30 s, it pings one neighbour. The
 * result moves its place, and is emitted as a signed `ping` event. If requests go through a relay,
 * the round trip includes the way through it. (docs/reference/protocol/presence-and-life.md §6)
 */

import { secondsOf } from "../../base/nanoseconds.ts";
import { accept } from "../../base/outcome.ts";
import { ping } from "../../events/ping.ts";
import type { Coordinate } from "../../identity/barrio.ts";
import { isOnline, type Neighbour } from "../../neighbours/neighbour.ts";
import { forward, type Service, type ServiceContext, service } from "../../runtime/service.ts";
import { chooseNextPing, firstPingMs, pingPeriodMs } from "./next-ping.ts";
import { clampToMap, isOnTheMap, moveByPing, startingPlace } from "./vivaldi.ts";

export interface CoordinatesParts {
  neighbours(): readonly Neighbour[];
  /** Remembers the round trip to a neighbour. */
  noteRoundTrip(name: string, rttMs: number): void;
}

export interface CoordinatesService {
  readonly service: Service;
  /** Undefined if this nara never had a mesh address. */
  place(): Coordinate | undefined;
}

export function createCoordinates(parts: CoordinatesParts): CoordinatesService {
  const coordinates = service("coordinates", [], (nara) => {
    const { me, clock, random, mesh } = nara;
    const triedAtS = new Map<string, number>();
    let place = startingPlace(random);
    let wasReachable = false;
    let isPinging = false;

    const chooseTarget = (): Neighbour | undefined => {
      const callable = parts.neighbours().filter((neighbour) => canPing(nara, neighbour));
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
      parts.noteRoundTrip(name, rttMs);
      nara.emit(ping, { observer: me.name, target: name, rtt: rttMs });
    };

    const startPing = (): void => {
      if (isPinging) return;
      isPinging = true;
      void pingOne().finally(() => {
        isPinging = false;
      });
    };

    return {
      place() {
        wasReachable ||= mesh.address() !== "";
        return wasReachable ? place : undefined;
      },
      start() {
        nara.after(firstPingMs, () => {
          startPing();
          nara.every(() => pingPeriodMs, startPing);
        });
        return accept(undefined);
      },
    };
  });

  return { service: coordinates, ...forward(coordinates, "place") };
}

const canPing = ({ mesh }: ServiceContext, neighbour: Neighbour): boolean =>
  isOnline(neighbour) && mesh.peers.isProven(neighbour.name);

/**
 * Asks a neighbour for its place, if its Status contains none. The answer is not signed, like that
 * of a ping.
 */
async function fetchPlace({ mesh }: ServiceContext, name: string): Promise<Coordinate | undefined> {
  const answer = await mesh.client.fetchCoordinates(name);
  return answer.ok && answer.value !== undefined && isOnTheMap(answer.value)
    ? answer.value
    : undefined;
}

/** The content of the event has tenths of a millisecond (docs/reference/protocol/events-and-ledger.md §2). */
const roundToTenths = (ms: number): number => Math.round(ms * 10) / 10;
