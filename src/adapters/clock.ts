/** Implements the `Clock` port with the system's time and timers, for pages, workers and Node. */
import type { Cancel, Clock } from "../nara/base/ports.ts";

/** The underlying clocks. Injected so that tests can replace them. */
export interface TimeSource {
  /** Returns the Unix time in whole milliseconds. */
  wallMs(): number;
  /** Returns fractional milliseconds since an arbitrary origin. */
  monotonicMs(): number;
}

/**
 * The maximum delay of `setTimeout`. A longer delay overflows 31 bits and fires immediately (HTML
 * §8.7).
 */
const maxTimeoutMs = 2 ** 31 - 1;

/**
 * If the wall clock drifts further than this from the monotonic clock, `nowNs` resynchronises with
 * the wall clock. The threshold must exceed the wall clock's resolution of 1 ms.
 */
const maxDriftMs = 5;

/**
 * A backward step of the wall clock below this size is treated as a clock correction, and `nowNs`
 * keeps increasing. A larger step means that the system time was changed, and `nowNs` follows it.
 */
const maxCorrectionNs = 1_000_000_000n;

const nsPerMs = 1_000_000;

/**
 * Creates the system clock.
 *
 * `nowNs` increases strictly, so two events of one nara never have the same timestamp. It takes the
 * milliseconds from the wall clock and the fraction from the monotonic clock. After a system sleep
 * or a change of the system time, it follows the wall clock, even backwards.
 */
export function createSystemClock(source: TimeSource = systemTime): Clock {
  let anchorWallMs = source.wallMs();
  let anchorMonotonicMs = source.monotonicMs();
  let lastNs = 0n;

  return {
    nowNs() {
      const wallMs = source.wallMs();
      const monotonicMs = source.monotonicMs();
      if (Math.abs(wallMs - anchorWallMs - (monotonicMs - anchorMonotonicMs)) > maxDriftMs) {
        anchorWallMs = wallMs;
        anchorMonotonicMs = monotonicMs;
      }
      const sinceAnchorNs = Math.round((monotonicMs - anchorMonotonicMs) * nsPerMs);
      const nowNs = BigInt(anchorWallMs) * BigInt(nsPerMs) + BigInt(sinceAnchorNs);
      lastNs = nowNs <= lastNs && lastNs - nowNs < maxCorrectionNs ? lastNs + 1n : nowNs;
      return lastNs;
    },
    monotonicMs: source.monotonicMs,
    after,
    yieldToEventLoop: createYieldToEventLoop({
      monotonicMs: source.monotonicMs,
      nextTurn: createTaskRunner(),
    }),
  };
}

export const systemTime: TimeSource = {
  wallMs: () => Date.now(),
  monotonicMs: () => performance.now(),
};

/**
 * Runs `task` after `delayMs`, which may exceed the limit of `setTimeout`. This is `Clock.after`,
 * for callers that do not need a whole clock.
 */
export function after(delayMs: number, task: () => void): Cancel {
  if (delayMs > maxTimeoutMs) {
    let cancel = after(maxTimeoutMs, () => {
      cancel = after(delayMs - maxTimeoutMs, task);
    });
    return () => cancel();
  }
  const timer = setTimeout(task, Math.max(0, delayMs));
  return () => clearTimeout(timer);
}

/**
 * Returns a function that schedules a task for a later turn of the event loop.
 *
 * Browsers throttle nested timers and timers in hidden pages (HTML §8.7), so a `MessageChannel` is
 * used there. Node uses `setImmediate`, because an open channel would keep the process alive.
 */
function createTaskRunner(): (task: () => void) => void {
  if (typeof setImmediate === "function") return (task) => void setImmediate(task);
  const tasks: (() => void)[] = [];
  const { port1, port2 } = new MessageChannel();
  port1.onmessage = () => tasks.shift()?.();
  return (task) => {
    tasks.push(task);
    port2.postMessage(undefined);
  };
}

/**
 * The time that long tasks may use in one turn of the event loop. The app must handle a message
 * within 50 ms, and a message may wait for two slices.
 */
const sliceMs = 8;

interface YieldDeps {
  /** Returns milliseconds since an arbitrary origin. */
  monotonicMs(): number;
  /** Schedules `task` for an upcoming turn of the event loop. */
  nextTurn(task: () => void): void;
}

/**
 * Implements `Clock.yieldToEventLoop` by cooperative time slicing.
 *
 * Long tasks await the returned function between their steps. All tasks share one time slice per
 * turn of the event loop. When the slice is used up, they resume in a later turn, in FIFO order.
 */
export function createYieldToEventLoop({ monotonicMs, nextTurn }: YieldDeps): () => Promise<void> {
  let sliceEndMs = 0;
  /** True from the start of a slice until the next turn of the event loop. */
  let isSliceActive = false;
  let resume: (() => void) | undefined;
  let lastCall: Promise<void> = Promise.resolve();

  const beginSlice = (): void => {
    isSliceActive = true;
    sliceEndMs = monotonicMs() + sliceMs;
    nextTurn(endSlice);
  };

  const endSlice = (): void => {
    isSliceActive = false;
    if (resume === undefined) return;
    beginSlice();
    resume();
    resume = undefined;
  };

  const waitForSlice = (): Promise<void> | undefined => {
    if (!isSliceActive) beginSlice();
    return monotonicMs() < sliceEndMs
      ? undefined
      : new Promise((resolve) => {
          resume = resolve;
        });
  };

  return () => {
    // Serialise the calls, so that each caller checks the time after the previous caller's step has
    // run.
    lastCall = lastCall.then(waitForSlice);
    return lastCall;
  };
}
