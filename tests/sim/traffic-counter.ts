/** Counts the messages of a simulation by kind, and the uptime of its naras. */
import type { MeshTraffic } from "../../src/simulation/in-memory-mesh.ts";
import type { PlazaTraffic } from "../../src/simulation/in-memory-plaza.ts";

/** Message counts by kind, such as `newspaper` on the plaza or `GET /ping` on the mesh. */
export type Counts = ReadonlyMap<string, number>;

export interface TrafficCounter {
  countPublished(sent: PlazaTraffic): void;
  countDelivered(sent: PlazaTraffic): void;
  countRequest(exchange: MeshTraffic): void;
  /** Records that `naras` naras have been up for `ms`. */
  countUptime(naras: number, ms: number): void;
  /** Sets all counts to 0, except `totalNaraMinutes`. */
  reset(): void;
  /** Returns the messages and requests that a nara sends per minute. Responses are not counted. */
  sentPerMinute(): Counts;
  /** Returns the plaza messages that a nara receives per minute. */
  receivedPerMinute(): Counts;
  /** Returns the plaza bytes that a nara receives per minute. */
  receivedBytesPerMinute(): number;
  /** Returns the total uptime of all naras since the simulation began, in minutes. */
  totalNaraMinutes(): number;
}

export function createTrafficCounter(): TrafficCounter {
  const sentCounts = new Map<string, number>();
  const receivedCounts = new Map<string, number>();
  let receivedBytes = 0;
  let uptimeMs = 0;
  let totalUptimeMs = 0;

  const count = (counts: Map<string, number>, kind: string): void => {
    counts.set(kind, (counts.get(kind) ?? 0) + 1);
  };
  const perMinute = (counts: Counts): Counts =>
    new Map(
      [...counts]
        .map(([kind, times]) => [kind, times / (uptimeMs / 60_000)] as const)
        .sort(([, a], [, b]) => b - a),
    );

  return {
    countPublished: ({ topic }) => count(sentCounts, kindOf(topic)),
    countDelivered({ topic, payload }) {
      count(receivedCounts, kindOf(topic));
      receivedBytes += payload.length;
    },
    countRequest: ({ request }) =>
      count(
        sentCounts,
        `${request.method} ${request.target.replace(/\?.*/, "").replace(/^(\/stamp|\/world)\/.*/, "$1")}`,
      ),
    countUptime(naras, ms) {
      uptimeMs += naras * ms;
      totalUptimeMs += naras * ms;
    },
    reset() {
      sentCounts.clear();
      receivedCounts.clear();
      receivedBytes = 0;
      uptimeMs = 0;
    },
    sentPerMinute: () => perMinute(sentCounts),
    receivedPerMinute: () => perMinute(receivedCounts),
    receivedBytesPerMinute: () => receivedBytes / (uptimeMs / 60_000),
    totalNaraMinutes: () => totalUptimeMs / 60_000,
  };
}

export const sumOf = (counts: Counts): number =>
  [...counts.values()].reduce((sum, count) => sum + count, 0);

/**
 * Returns the message kind of a topic: "howdy" for `nara/plaza/howdy`, "newspaper" for
 * `nara/newspaper/alice`.
 */
function kindOf(topic: string): string {
  const [, section = "", kind = ""] = topic.split("/");
  return section === "plaza" ? kind : section;
}
