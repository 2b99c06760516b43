/**
 * Admission control: paces the arrival of naras, so that a crowd does not slow down those who are
 * already connected (docs/explanation/relay.md, Admission control).
 *
 * Each arrival takes a token from a bucket, whose rate follows the load (arrival-rate.ts).
 *
 * Without a token, a connection is held briefly, and is then told when to retry. Its client IP keeps
 * its position in the queue meanwhile. Each token goes to the first client IP with a held
 * connection, which then moves to the back (round robin).
 */
import { BoundedMap } from "../../nara/base/bounded-map.ts";
import type { Cancel, Clock, Random } from "../../nara/base/ports.ts";
import { TokenBucket } from "../../nara/base/token-bucket.ts";
import { limits } from "../base/limits.ts";
import { adjustArrivalRate, initialArrivalRate } from "./arrival-rate.ts";

/** A new connection. The queue calls exactly one of these methods. */
export interface PendingArrival {
  /** @param leave to be called when the connection closes */
  admit(leave: Cancel): void;
  defer(retryAfterMs: number): void;
}

export interface ArrivalQueue {
  /** @param network identifies the client IP */
  add(network: string, arrival: PendingArrival): void;
  /** Returns the number of client IPs that are waiting. */
  length(): number;
}

interface Position {
  /** Oldest first. */
  readonly held: { readonly arrival: PendingArrival; readonly untilMs: number }[];
  /** The latest time at which one of the client IP's connections was told to retry. */
  retryAtMs: number | undefined;
}

interface ArrivalQueueDeps {
  readonly clock: Pick<Clock, "monotonicMs" | "after">;
  readonly random: Pick<Random, "fraction">;
}

const tickMs = 20;
/** Overdue connections are found by a pass over the whole queue, which is too slow for each tick. */
const sweepMs = 250;
const retryMs = { min: 500, max: 45_000 };

export function createArrivalQueue({ clock, random }: ArrivalQueueDeps): ArrivalQueue {
  const { rate, maxPerSecond, holdMs, returnMs } = limits.arrivals;
  const tokens = new TokenBucket(rate, clock);
  const queue = new Map<string, Position>();
  /** When each client IP's admitted connections closed. Each time entitles it to one return. */
  const departures = new BoundedMap<string, number[]>(limits.server.cacheEntries);
  let current = initialArrivalRate;
  let nextSweepMs = 0;
  let isTicking = false;

  const recentDepartures = (network: string): number[] =>
    departures.get(network)?.filter((atMs) => clock.monotonicMs() - atMs < returnMs) ?? [];
  const admit = (network: string, arrival: PendingArrival): void =>
    arrival.admit(() =>
      departures.set(network, [...recentDepartures(network), clock.monotonicMs()]),
    );

  const admitHeld = (): void => {
    for (const [network, position] of queue) {
      if (position.held.length > 0 && !tokens.take()) return;
      const next = position.held.shift();
      if (next === undefined) continue;
      queue.delete(network);
      if (position.held.length > 0 || (position.retryAtMs ?? 0) > clock.monotonicMs())
        queue.set(network, position);
      admit(network, next.arrival);
    }
  };

  /**
   * A client retries after two thirds of the shortest wait that the present lag allows, with jitter.
   * The retries are therefore few and spread out, and yet somebody is there if the lag falls.
   */
  const defer = (arrival: PendingArrival, position: Position, rank: number): void => {
    const nowMs = clock.monotonicMs();
    const spacingMs = 1000 / Math.min(maxPerSecond, 1.5 * current.ceilingPerSecond);
    // The connections of one client IP share a rank, so they are spaced one after another.
    const afterOwnMs = (position.retryAtMs ?? 0) + spacingMs - nowMs;
    const turnMs = Math.min(retryMs.max, Math.max(retryMs.min, rank * spacingMs, afterOwnMs));
    position.retryAtMs = nowMs + turnMs;
    arrival.defer(turnMs * (1 - random.fraction() / 4));
  };

  const deferOverdue = (): void => {
    const nowMs = clock.monotonicMs();
    if (nowMs < nextSweepMs) return;
    nextSweepMs = nowMs + sweepMs;
    let rank = 0;
    queue.forEach((position, network) => {
      const { held } = position;
      for (; held[0] !== undefined && held[0].untilMs <= nowMs; held.shift())
        defer(held[0].arrival, position, rank);
      const isLate = nowMs > (position.retryAtMs ?? 0) + limits.connection.deadlineMs;
      if (held.length === 0 && isLate) queue.delete(network);
      else rank += 1;
    });
  };

  /** The lag is the lateness of a timer, which runs only while naras are arriving. */
  const scheduleTick = (): void => {
    isTicking = queue.size > 0 || tokens.available() < rate.burst;
    if (!isTicking) {
      current = initialArrivalRate;
      tokens.rate = rate;
      return;
    }
    const startMs = clock.monotonicMs();
    clock.after(tickMs, () => {
      const elapsedMs = clock.monotonicMs() - startMs;
      current = adjustArrivalRate(current, elapsedMs, Math.max(0, elapsedMs - tickMs));
      tokens.rate = { ...rate, perSecond: current.perSecond };
      admitHeld();
      deferOverdue();
      scheduleTick();
    });
  };

  return {
    length: () => queue.size,
    add(network, arrival) {
      const [departure, ...others] = recentDepartures(network);
      if (departure !== undefined) {
        departures.set(network, others);
        return admit(network, arrival);
      }
      const position = queue.get(network) ?? { held: [], retryAtMs: undefined };
      if (!queue.has(network) && queue.size >= limits.server.cacheEntries)
        return defer(arrival, position, queue.size);
      position.held.push({ arrival, untilMs: clock.monotonicMs() + holdMs });
      queue.set(network, position);
      admitHeld();
      if (!isTicking) scheduleTick();
    },
  };
}
