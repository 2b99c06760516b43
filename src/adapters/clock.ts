/** The system's clock, for pages, workers and Node. */
import type { Cancel, Clock } from "../nara/base/ports.ts";

/** The times that the clock reads. Tests replace it. */
export interface TimeSource {
  /** Unix milliseconds, whole. */
  wallMs(): number;
  /** Milliseconds with a fraction, since an arbitrary origin. */
  monotonicMs(): number;
}

/**
 * `setTimeout` stores its delay in 31 bits. It runs longer delays immediately (HTML §8.7, Node
 * timers).
 */
const longestTimeoutMs = 2 ** 31 - 1;

/**
 * When the wall clock differs from the monotonic clock by more than this, its new time is used.
 * This is more than its rounding of 1 ms, and less than anybody would notice.
 */
const maxDriftMs = 5;

/**
 * A smaller step backward is only a correction of the clock, and is ignored. After a larger step,
 * somebody has changed the time.
 */
const maxCorrectionNs = 1_000_000_000n;

const nsPerMs = 1_000_000;

/**
 * `nowNs` never returns the same time twice, so two events of one nara always have different times.
 * The milliseconds come from the wall clock, the fraction from the monotonic clock. `nowNs` follows
 * the wall clock after a sleep and when somebody changes the time.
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

/** `Clock.after` alone, for code that needs no other part of a clock. */
export function after(delayMs: number, task: () => void): Cancel {
  if (delayMs > longestTimeoutMs) {
    let cancel = after(longestTimeoutMs, () => {
      cancel = after(delayMs - longestTimeoutMs, task);
    });
    return () => cancel();
  }
  const timer = setTimeout(task, Math.max(0, delayMs));
  return () => clearTimeout(timer);
}

/**
 * Runs tasks in later turns of the event loop. Browsers delay timers in hidden pages and after
 * several timers in a row (HTML §8.7), so there the task waits for a message. Node has
 * `setImmediate`, and would not exit while a message channel is open.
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
 * Length of the slice. The page must never wait for more than 50 ms. A message that arrives during
 * a slice may also have to wait for the next slice, and a part that has begun cannot be interrupted
 * (docs/explanation/ed25519.md).
 */
const sliceMs = 8;

interface YieldDeps {
  /** Milliseconds since an arbitrary origin. */
  monotonicMs(): number;
  /** Runs `task` in a later turn of the event loop, soon. */
  nextTurn(task: () => void): void;
}

/**
 * Divides long tasks into parts, so that they do not block the event loop. All long tasks share one
 * slice of time in each turn of the event loop. When the slice is used up, they continue in a later
 * turn.
 *
 * See `Clock.yieldToEventLoop`.
 */
export function createYieldToEventLoop({ monotonicMs, nextTurn }: YieldDeps): () => Promise<void> {
  let sliceEndMs = 0;
  /** The slice of this turn has begun, and the next turn has not. */
  let hasBegun = false;
  let resume: (() => void) | undefined;
  let lastCall: Promise<void> = Promise.resolve();

  const beginSlice = (): void => {
    hasBegun = true;
    sliceEndMs = monotonicMs() + sliceMs;
    nextTurn(endSlice);
  };

  const endSlice = (): void => {
    hasBegun = false;
    if (resume === undefined) return;
    beginSlice();
    resume();
    resume = undefined;
  };

  const waitForSlice = (): Promise<void> | undefined => {
    if (!hasBegun) beginSlice();
    return monotonicMs() < sliceEndMs
      ? undefined
      : new Promise((resolve) => {
          resume = resolve;
        });
  };

  return () => {
    // Calls are handled one after the other, so that each sees how much time the part before it
    // took.
    lastCall = lastCall.then(waitForSlice);
    return lastCall;
  };
}
