/**
 * A clock for tests that only advances when the test says so. Wall time, monotonic time and timers
 * advance together. So a simulated night takes milliseconds, and the result is always the same.
 *
 * Timers run in order of their time, and in the order in which they were set if the time is the
 * same. After each timer, the clock waits for all promises and for longer work of naras and plazas,
 * such as verification (`beforeNext`).
 */
import { createYieldToEventLoop } from "../../adapters/clock.ts";
import type { Cancel, Clock } from "../base/ports.ts";
import { createTimerQueue } from "./timer-queue.ts";

export interface VirtualClock extends Clock {
  /** Advances by `ms`. Rejects if a task has thrown an error. */
  advance(ms: number): Promise<void>;
  /** Advances by a span of time: `pass({ minutes: 5 })`. */
  pass(span: Span): Promise<void>;
  /**
   * Simulates that all machines sleep. Time jumps over `span`. Then all timers that were due run
   * late, in order.
   */
  sleep(span: Span): Promise<void>;
  /** Waits for all promises and all work, without advancing the time. */
  settle(): Promise<void>;
  /**
   * Time only advances after the promise that `work` returns. `work` is called again until nothing
   * is pending, so it must always return the current work.
   */
  beforeNext(work: Work): Cancel;
}

/** Returns a promise for the current work; undefined if there is none. */
export type Work = () => Promise<unknown> | undefined;

export interface Span {
  readonly ms?: number;
  readonly seconds?: number;
  readonly minutes?: number;
  readonly hours?: number;
  readonly days?: number;
}

/** January 2027, a round number that is easy to recognise in a failing test. */
const defaultStartNs = 1_800_000_000_000_000_000n;

/** More microtasks than a resolved promise needs to pass through some `async` functions. */
const microtasks = 50;

/** After this many rounds, some work must be waiting for a timer, which can never run. */
const roundsUntilStuck = 100_000;

export function createVirtualClock(options: { readonly startNs?: bigint } = {}): VirtualClock {
  const startNs = options.startNs ?? defaultStartNs;
  const timers = createTimerQueue();
  const pendingWork = new Set<Work>();
  let elapsedMs = 0;

  const settle = async (): Promise<void> => {
    for (let round = 0; round < roundsUntilStuck; round += 1) {
      await macrotask();
      const underWay = [...pendingWork].flatMap((work) => work() ?? []);
      if (underWay.length === 0 || (await wasAtRest(underWay))) {
        return;
      }
    }
    throw new Error(
      "The clock cannot advance, because some work never ends. Does it wait for a timer?",
    );
  };

  const fireUntil = async (untilMs: number): Promise<void> => {
    await settle();
    for (let timer = timers.take(untilMs); timer !== undefined; timer = timers.take(untilMs)) {
      elapsedMs = Math.max(elapsedMs, timer.dueMs);
      timer.task();
      await settle();
    }
    elapsedMs = untilMs;
  };

  return {
    nowNs: () => startNs + BigInt(Math.round(elapsedMs * 1e6)),
    monotonicMs: () => elapsedMs,
    after: (delayMs, task) => timers.add(elapsedMs + Math.max(0, delayMs), task),
    yieldToEventLoop: createYieldToEventLoop({
      monotonicMs: () => elapsedMs,
      nextTurn: (task) => void timers.add(elapsedMs, task),
    }),
    advance: (ms) => fireUntil(elapsedMs + ms),
    pass: (span) => fireUntil(elapsedMs + toMs(span)),
    sleep(span) {
      elapsedMs += toMs(span);
      return fireUntil(elapsedMs);
    },
    settle,
    beforeNext(work) {
      pendingWork.add(work);
      return () => {
        pendingWork.delete(work);
      };
    },
  };
}

export function toMs({ ms = 0, seconds = 0, minutes = 0, hours = 0, days = 0 }: Span): number {
  return ms + 1000 * (seconds + 60 * (minutes + 60 * (hours + 24 * days)));
}

/**
 * Whether all work was finished before the call. If not, this waits for it. Only microtasks run
 * during the check, so work that needs a turn of the event loop is always noticed.
 */
async function wasAtRest(underWay: readonly Promise<unknown>[]): Promise<boolean> {
  let done = false;
  const all = Promise.all(underWay).then(() => {
    done = true;
  });
  for (let step = 0; step < microtasks && !done; step += 1) {
    await undefined;
  }
  const wasDone = done;
  await all;
  return wasDone;
}

/** Resolves after all promises that need no turn of the event loop. */
function macrotask(): Promise<void> {
  return new Promise((resolve) => {
    process.nextTick(resolve);
  });
}
