/**
 * Counts the naras in each village, on all servers together. Each server tells the others its own numbers. They
 * may be some seconds old, so nothing exact must depend on them.
 */

import { randomUUID } from "node:crypto";
import * as v from "valibot";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { decodeJson, encodeJson } from "../store/store.ts";
import type { Bus } from "./bus.ts";

export type Census = ReturnType<typeof createCensus>;

const subject = "census";
const reportSchema = v.object({
  server: v.string(),
  counts: v.array(v.tuple([v.string(), v.number()])),
});
/** A change is reported after the short pause, so that a crowd causes few reports. */
const pauseMs = { changed: 100, unchanged: 5000 };
/** The numbers of a silent server count for this long. */
const keptMs = 3 * pauseMs.unchanged;

export function createCensus(clock: Pick<Clock, "after" | "monotonicMs">, bus: Bus) {
  const me = randomUUID();
  const own = new Map<string, number>();
  const others = new Map<string, { counts: ReadonlyMap<string, number>; heardAtMs: number }>();
  let next: { readonly inMs: number; readonly cancel: Cancel } | undefined;

  const reportIn = (inMs: number): void => {
    if (next !== undefined && next.inMs <= inMs) return;
    next?.cancel();
    next = { inMs, cancel: clock.after(inMs, report) };
  };
  const report = (): void => {
    bus.publish(subject, encodeJson({ server: me, counts: [...own] }));
    for (const [server, { heardAtMs }] of others)
      if (clock.monotonicMs() - heardAtMs > keptMs) others.delete(server);
    next = undefined;
    reportIn(pauseMs.unchanged);
  };
  const change = (village: string, by: number): void => {
    own.set(village, (own.get(village) ?? 0) + by);
    if (own.get(village) === 0) own.delete(village);
    reportIn(pauseMs.changed);
  };

  const subscription = bus.subscribe(subject, (message) => {
    const { server = me, counts } = decodeJson(reportSchema, message) ?? {};
    if (server === me) return undefined;
    // A server that has just started knows no numbers yet.
    if (!others.has(server)) reportIn(pauseMs.changed);
    others.set(server, { counts: new Map(counts), heardAtMs: clock.monotonicMs() });
    return undefined;
  });
  report();

  return {
    /** @returns stops counting this nara. Call it once */
    add(village: string): Cancel {
      change(village, 1);
      return () => change(village, -1);
    },
    count: (village: string): number =>
      [...others.values()].reduce(
        (sum, { counts }) => sum + (counts.get(village) ?? 0),
        own.get(village) ?? 0,
      ),
    /** The servers that were heard lately, with this one, and the naras at all of them. */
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
