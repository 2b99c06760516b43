/**
 * A fake clock that advances only on request. Wall time, monotonic time and timers
 * advance together, so a simulated night takes milliseconds and is deterministic.
 *
 * Timers fire in order of due time, and in insertion order for equal times. After each timer, the
 * clock flushes microtasks and waits for the asynchronous work that was registered with
 * `beforeNext`, such as signature verification. So the order of events depends neither on the
 * platform nor on the steps in which time advances.
 */
import { createYieldToEventLoop } from "../adapters/clock.ts";
import type { Cancel, Clock } from "../nara/base/ports.ts";
import { createTimerQueue } from "./timer-queue.ts";

/** A clock that advances only on request. */
export interface VirtualClock extends Clock {
  /** Advances by `ms`. Rejects if a timer callback throws. */
  advance(ms: number): Promise<void>;
  /** Advances by a span of time: `pass({ minutes: 5 })`. */
  pass(span: Duration): Promise<void>;
  /**
   * Simulates a suspend of all machines: time jumps by `span`, and then all overdue timers fire
   * late, in order.
   */
  sleep(span: Duration): Promise<void>;
  /** Returns the `monotonicMs` of the next timer, which may be fractional, if there is one. */
  nextDueMs(): number | undefined;
  /** Flushes microtasks and waits for all registered work, without advancing time. */
  settle(): Promise<void>;
  /**
   * Registers asynchronous work that must finish before time advances. The clock calls `work`
   * repeatedly until nothing is pending, so it must always return the work that is currently
   * pending.
   */
  beforeNext(work: Work): Cancel;
}

/** Returns a promise for the pending work, or undefined if there is none. */
export type Work = () => Promise<unknown> | undefined;

/** A duration, which is the sum of its fields. */
export interface Duration {
  readonly ms?: number;
  readonly seconds?: number;
  readonly minutes?: number;
  readonly hours?: number;
  readonly days?: number;
}

/** A time in January 2027. The round number is easy to recognise in a failing test. */
const defaultStartNs = 1_800_000_000_000_000_000n;

/**
 * More microtask ticks than a resolved promise needs to propagate through a few `async` functions.
 */
const microtasks = 50;

/**
 * After this many rounds, `settle` assumes a deadlock: some work is waiting for a timer, which
 * cannot fire until the work has finished.
 */
const roundsUntilStuck = 100_000;

/** In a browser, at most this many timers fire in one turn of the event loop. */
const listenersPerMessage = 64;

/**
 * Creates a virtual clock.
 *
 * @param options `startNs` is the initial time in Unix nanoseconds. Default: a day in January 2027
 */
export function createVirtualClock(options: { readonly startNs?: bigint } = {}): VirtualClock {
  const startNs = options.startNs ?? defaultStartNs;
  const timers = createTimerQueue();
  const pendingWork = new Set<Work>();
  const afterMicrotasks = createAfterMicrotasks();
  let elapsedMs = 0;

  const settle = async (): Promise<void> => {
    for (let round = 0; round < roundsUntilStuck; round += 1) {
      await new Promise<void>(afterMicrotasks);
      const pending = [...pendingWork].flatMap((work) => work() ?? []);
      if (pending.length === 0 || (await wasAlreadySettled(pending))) {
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
    nextDueMs: timers.nextDueMs,
    settle,
    beforeNext(work) {
      pendingWork.add(work);
      return () => {
        pendingWork.delete(work);
      };
    },
  };
}

export function toMs({ ms = 0, seconds = 0, minutes = 0, hours = 0, days = 0 }: Duration): number {
  return ms + 1000 * (seconds + 60 * (minutes + 60 * (hours + 24 * days)));
}

/**
 * Waits for the pending work, and returns whether it had already finished at the time of the call.
 * Only microtasks run during that check, so work that still needs an event loop iteration is always
 * detected.
 */
async function wasAlreadySettled(pending: readonly Promise<unknown>[]): Promise<boolean> {
  let done = false;
  const all = Promise.all(pending).then(() => {
    done = true;
  });
  for (let step = 0; step < microtasks && !done; step += 1) {
    await undefined;
  }
  const wasDone = done;
  await all;
  return wasDone;
}

/** Returns a function that runs a task once the microtask queue is empty. */
function createAfterMicrotasks(): (task: () => void) => void {
  const nextTick = globalThis.process?.nextTick;
  // In Node, a tick runs after all microtasks only if a microtask has requested it.
  if (nextTick !== undefined) return (task) => void Promise.resolve().then(() => nextTick(task));

  // A message can cost more than the work of a timer, especially in WebKit. But browsers drain the
  // microtasks after each listener (HTML, "clean up after running script"), so one message with
  // many listeners serves many tasks.
  const channel = new MessageChannel();
  const tasks: (() => void)[] = [];
  let upcomingCalls = 0;
  for (let count = 0; count < listenersPerMessage; count += 1) {
    channel.port1.addEventListener("message", () => {
      upcomingCalls -= 1;
      tasks.shift()?.();
    });
  }
  channel.port1.start();
  return (task) => {
    if (tasks.push(task) <= upcomingCalls) return;
    upcomingCalls += listenersPerMessage;
    channel.port2.postMessage(undefined);
  };
}
