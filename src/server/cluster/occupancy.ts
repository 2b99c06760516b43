/**
 * Tracks the occupancy of each village: how many naras are connected to it across the cluster. Each
 * server broadcasts its own counts on the bus. The totals are eventually consistent and may be a
 * few seconds stale, so use them only where an estimate is enough.
 */

import { randomUUID } from "node:crypto";
import * as v from "valibot";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { decodeJson, encodeJson } from "../store/store.ts";
import type { Bus } from "./bus.ts";

export interface Occupancy {
  /**
   * Counts one more nara in a village. Call the returned function exactly once when it leaves.
   */
  add(village: string): Cancel;
  /** Returns the number of naras in a village, on all servers. */
  count(village: string): number;
  /**
   * Returns the number of live servers, including this one, and of the naras connected to them.
   */
  gauges(): Record<"servers" | "visitors", number>;
  stop(): void;
}

const subject = "census";
const countsSchema = v.object({
  server: v.string(),
  counts: v.array(v.tuple([v.string(), v.number()])),
});
/** The delay before the counts are published. A burst of changes is coalesced into few messages. */
const publishDelayMs = { changed: 100, unchanged: 5000 };
/** A server's counts are discarded if it has not published them for this long. */
const ttlMs = 3 * publishDelayMs.unchanged;

export function createOccupancy(clock: Pick<Clock, "after" | "monotonicMs">, bus: Bus): Occupancy {
  const serverId = randomUUID();
  const own = new Map<string, number>();
  const others = new Map<string, { counts: ReadonlyMap<string, number>; receivedAtMs: number }>();
  let next: { readonly inMs: number; readonly cancel: Cancel } | undefined;

  const publishIn = (inMs: number): void => {
    if (next !== undefined && next.inMs <= inMs) return;
    next?.cancel();
    next = { inMs, cancel: clock.after(inMs, publish) };
  };
  const publish = (): void => {
    bus.publish(subject, encodeJson({ server: serverId, counts: [...own] }));
    for (const [server, { receivedAtMs }] of others)
      if (clock.monotonicMs() - receivedAtMs > ttlMs) others.delete(server);
    next = undefined;
    publishIn(publishDelayMs.unchanged);
  };
  const change = (village: string, by: number): void => {
    own.set(village, (own.get(village) ?? 0) + by);
    if (own.get(village) === 0) own.delete(village);
    publishIn(publishDelayMs.changed);
  };

  const subscription = bus.subscribe(subject, (message) => {
    const { server = serverId, counts } = decodeJson(countsSchema, message) ?? {};
    if (server === serverId) return undefined;
    // The sender has probably just started, so send it this server's counts soon.
    if (!others.has(server)) publishIn(publishDelayMs.changed);
    others.set(server, { counts: new Map(counts), receivedAtMs: clock.monotonicMs() });
    return undefined;
  });
  publish();

  return {
    add(village: string): Cancel {
      change(village, 1);
      return () => change(village, -1);
    },
    count: (village: string): number =>
      [...others.values()].reduce(
        (sum, { counts }) => sum + (counts.get(village) ?? 0),
        own.get(village) ?? 0,
      ),
    gauges: () => ({
      servers: others.size + 1,
      visitors: [own, ...[...others.values()].map(({ counts }) => counts)]
        .flatMap((counts) => [...counts.values()])
        .reduce((sum, count) => sum + count, 0),
    }),
    stop() {
      subscription.cancel();
      next?.cancel();
      next = { inMs: 0, cancel: () => {} };
    },
  };
}
