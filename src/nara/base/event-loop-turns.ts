/**
 * Divides long tasks into parts, so that they do not block the event loop. All long tasks share one
 * slice of time in each turn of the event loop. When the slice is used up, they continue in a later
 * turn.
 */

/**
 * Length of the slice. The page must never wait for more than 50 ms. A message that arrives during
 * a slice may also have to wait for the next slice, and a part that has begun cannot be interrupted
 * (docs/explanation/ed25519.md).
 */
const sliceMs = 8;

export interface YieldParts {
  /** Milliseconds since an arbitrary origin. */
  monotonicMs(): number;
  /** Runs `task` in a later turn of the event loop, soon. */
  nextTurn(task: () => void): void;
}

/** See `Clock.yieldToEventLoop`. */
export function createYieldToEventLoop({ monotonicMs, nextTurn }: YieldParts): () => Promise<void> {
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
