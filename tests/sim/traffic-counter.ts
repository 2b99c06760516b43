/** Counts the messages of a simulation by kind, and the time that its naras were up. */
import type { MeshTraffic } from "../../src/nara/testing/in-memory-mesh.ts";
import type { PlazaTraffic } from "../../src/nara/testing/in-memory-plaza.ts";

/** Messages by kind: `newspaper` on the plaza, `GET /ping` on the mesh. */
export type Counts = ReadonlyMap<string, number>;

export interface TrafficCounter {
  countPublished(sent: PlazaTraffic): void;
  countDelivered(sent: PlazaTraffic): void;
  countRequest(exchange: MeshTraffic): void;
  /** `naras` naras were up for `ms`. */
  countUptime(naras: number, ms: number): void;
  /** Sets all counts to 0, except `totalNaraMinutes`. */
  reset(): void;
  /** Messages and requests that one nara sends in a minute. Answers are not counted. */
  sentPerMinute(): Counts;
  /** Messages that one nara receives on the plaza in a minute. */
  receivedPerMinute(): Counts;
  /** Bytes that one nara receives on the plaza in a minute. */
  receivedBytesPerMinute(): number;
  /** Minutes that all naras together were up since the simulation began. */
  totalNaraMinutes(): number;
}

export function createTrafficCounter(): TrafficCounter {
  const said = new Map<string, number>();
  const heard = new Map<string, number>();
  let heardBytes = 0;
  let livedMs = 0;
  let allLivedMs = 0;

  const count = (counts: Map<string, number>, kind: string): void => {
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
  };
  const perMinute = (counts: Counts): Counts =>
    new Map(
      [...counts]
        .map(([kind, times]) => [kind, times / (livedMs / 60_000)] as const)
        .sort(([, one], [, other]) => other - one),
    );

  return {
    countPublished: ({ topic }) => count(said, kindOf(topic)),
    countDelivered({ topic, payload }) {
      count(heard, kindOf(topic));
      heardBytes += payload.length;
    },
    countRequest: ({ request }) =>
      count(
        said,
        `${request.method} ${request.target.replace(/\?.*/, "").replace(/^(\/stamp|\/world)\/.*/, "$1")}`,
      ),
    countUptime(naras, ms) {
      livedMs += naras * ms;
      allLivedMs += naras * ms;
    },
    reset() {
      said.clear();
      heard.clear();
      heardBytes = 0;
      livedMs = 0;
    },
    sentPerMinute: () => perMinute(said),
    receivedPerMinute: () => perMinute(heard),
    receivedBytesPerMinute: () => heardBytes / (livedMs / 60_000),
    totalNaraMinutes: () => allLivedMs / 60_000,
  };
}

export const sumOf = (counts: Counts): number =>
  [...counts.values()].reduce((sum, count) => sum + count, 0);

/** `nara/plaza/howdy` is a howdy, `nara/newspaper/alice` a newspaper. */
function kindOf(topic: string): string {
  const [, place = "", kind = ""] = topic.split("/");
  return place === "plaza" ? kind : place;
}
