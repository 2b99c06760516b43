/**
 * The record of one source: an IPv4 address, or an IPv6 /56. Whatever comes from there is counted here, on
 * all ports and plazas together (`limits.source`). Each method answers whether the source may go on. Its
 * caller then refuses with the reason, which is also logged and counted.
 */

import type { Socket } from "node:net";
import pLimit from "p-limit";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import { limits } from "../base/limits.ts";
import { createTokenBucket } from "../base/token-bucket.ts";
import { createDailyQuota, type DailyQuota } from "../store/daily-quota.ts";

export type SourceLimits = typeof limits.source;

export interface Source {
  /** The address or the /56, for the log. */
  readonly network: string;
  /** Lets naras tell sources apart without learning their addresses. */
  readonly code: string;
  readonly sockets: Set<Socket>;
  readonly quota: DailyQuota;
  /** Whether it may keep the connections that it has now. */
  mayStay(): boolean;
  /** @param cost in requests (`limits.cost`) */
  mayRequest(cost?: number): boolean;
  mayPublish(bytes: number): boolean;
  /** Counts time that was spent on its bytes. If that is too much, it loses all connections and is cut off. */
  countReading(ms: number): void;
  /** Whether it must stay away until its time for reading has grown again. */
  isCutOff(): boolean;
  /** Creates a counter for the bytes that one connection or call keeps in memory. */
  hold(): MemoryHold;
  /** Whether it uses less than half of its memory. Above that, it gets no new calls and misses messages. */
  hasSpareMemory(): boolean;
  /**
   * Takes one of `total` places of a kind. Undefined if the source has its share already.
   *
   * @returns gives the place back. Call it once
   */
  takePlace(kind: string, total: number): Cancel | undefined;
  /** Runs work in a later turn of the event loop. Each turn runs only a little for each source. */
  inTurn(work: () => void): void;
  /** A semaphore for API handlers, so that one client IP cannot fill the queues of the store. */
  runHandler<Result>(handler: () => Promise<Result>): Promise<Result>;
}

/** Sets the bytes that are kept now; 0 at the end. False if there is no room for more, so the caller must end. */
export type MemoryHold = (bytes: number) => boolean;

/** The reasons for people. */
export const overLimit = {
  connections: "too many connections from your address",
  requests: "too many requests from your address",
  publishing: "too many messages from your address",
  memory: "too much unfinished data for your address",
  reading: "too much data from your address",
  places: "too many naras from your address",
  quota: "too much new data from your address today",
} as const;

export interface SourceParts extends Pick<Source, "network" | "code"> {
  readonly limits: SourceLimits;
  /** The bytes that are kept for all sources. */
  readonly memoryOfAll: { bytes: number };
  readonly maxTableBytes?: number | undefined;
  readonly clock: Pick<Clock, "nowNs">;
  readonly nowMs: () => number;
  onOverLimit(limit: keyof typeof overLimit): void;
}

export function createSource(parts: SourceParts): Source {
  const { limits: own, memoryOfAll, nowMs } = parts;
  const requests = createTokenBucket(own.requests, nowMs);
  const published = createTokenBucket(own.publishedBytes, nowMs);
  const reading = createTokenBucket(own.readingMs, nowMs);
  const sockets = new Set<Socket>();
  const places = new Map<string, number>();
  const waiting: (() => void)[] = [];
  let handlers: Source["runHandler"] | undefined;
  let memoryBytes = 0;
  let cutOffUntilMs = 0;

  const within = (limit: keyof typeof overLimit, isWithin: boolean): boolean => {
    if (!isWithin) parts.onOverLimit(limit);
    return isWithin;
  };
  const isWithinMemory = (): boolean =>
    memoryBytes <=
    (memoryOfAll.bytes > limits.server.memoryBytes
      ? limits.server.leastMemoryBytes
      : own.memoryBytes);
  const addPlaces = (kind: string, count: number): void => {
    places.set(kind, (places.get(kind) ?? 0) + count);
    if (places.get(kind) === 0) places.delete(kind);
  };
  const runTurn = (): void => {
    const endMs = nowMs() + own.turnMs;
    let done = 0;
    while (done < Math.min(waiting.length, own.turnTasks) && nowMs() < endMs) waiting[done++]?.();
    waiting.splice(0, done);
    if (waiting.length > 0) setImmediate(runTurn);
  };

  return {
    network: parts.network,
    code: parts.code,
    sockets,
    quota: createDailyQuota(parts.clock, limits.daily, {
      maxTableBytes: parts.maxTableBytes,
      onExceeded: () => parts.onOverLimit("quota"),
    }),
    runHandler(handler) {
      handlers ??= pLimit(limits.api.concurrency);
      return handlers(handler);
    },
    mayStay: () => within("connections", sockets.size <= own.connections),
    mayRequest: (cost = 1) => within("requests", requests.take(cost)),
    mayPublish: (bytes) => within("publishing", published.take(bytes)),
    countReading(ms) {
      if (within("reading", reading.take(ms))) return;
      cutOffUntilMs = nowMs() + (1000 * own.readingMs.burst) / own.readingMs.perSecond;
      for (const socket of sockets) socket.destroy();
    },
    isCutOff: () => nowMs() < cutOffUntilMs,
    hold() {
      let held = 0;
      return (bytes) => {
        const more = bytes - held;
        held = bytes;
        memoryBytes += more;
        memoryOfAll.bytes += more;
        return more <= 0 || within("memory", isWithinMemory());
      };
    },
    hasSpareMemory: () => within("memory", memoryBytes < own.memoryBytes / 2),
    takePlace(kind, total) {
      const share = Math.max(own.leastPlaces, total * own.share);
      if (!within("places", (places.get(kind) ?? 0) < share)) return undefined;
      addPlaces(kind, 1);
      return () => addPlaces(kind, -1);
    },
    inTurn(work) {
      if (waiting.push(work) === 1) setImmediate(runTurn);
    },
  };
}
