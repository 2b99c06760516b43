/**
 * Retries with exponential backoff and jitter, and other waits on the injected clock. Use {@link
 * retry} for a retry loop. Event-driven code sets its own timer with {@link backoffMs}.
 */
import type { Cancel, Clock, Random } from "./ports.ts";

export interface Backoff {
  /** The delay before the first retry. The delay doubles with each retry. */
  readonly firstMs: number;
  /** The longest delay. Unlimited by default. */
  readonly maxMs?: number;
}

/**
 * Returns the delay before the next attempt.
 *
 * @param retries the number of retries made so far
 * @param random adds jitter, which shortens the delay by up to half. Pass it to avoid a thundering
 *   herd wherever many clients can fail at once
 */
export function backoffMs(
  { firstMs, maxMs = Number.POSITIVE_INFINITY }: Backoff,
  retries: number,
  random?: Pick<Random, "fraction">,
): number {
  const delayMs = Math.min(firstMs * 2 ** retries, maxMs);
  return random === undefined ? delayMs : delayMs * (0.5 + random.fraction() / 2);
}

export interface RetryOptions extends Backoff {
  /** Services pass their own context here, so that the timers are cancelled when the nara stops. */
  readonly clock: Pick<Clock, "after">;
  /** Enables jitter; see {@link backoffMs}. */
  readonly random?: Pick<Random, "fraction">;
  /** Maximum number of retries after the first attempt. Unlimited by default. */
  readonly maxRetries?: number;
  /** Checked before each delay and each retry. */
  readonly signal?: AbortSignal | undefined;
  /** Subscribes to an event that ends a delay early, such as a reconnection. */
  readonly retryOn?: (listener: () => void) => Cancel;
}

/**
 * Calls `attempt` until it resolves to true. If `attempt` rejects, the error is propagated without
 * a retry.
 *
 * @returns false if the loop was aborted or all attempts failed
 */
export async function retry(
  attempt: () => Promise<boolean>,
  options: RetryOptions,
): Promise<boolean> {
  const { clock, random, maxRetries, signal, retryOn } = options;
  for (let retries = 0; !(await attempt()); retries++) {
    if (retries === maxRetries || signal?.aborted) return false;
    const cancels: (Cancel | undefined)[] = [];
    await new Promise<void>((resolve) => {
      cancels.push(clock.after(backoffMs(options, retries, random), resolve), retryOn?.(resolve));
    });
    for (const cancel of cancels) cancel?.();
    if (signal?.aborted) return false;
  }
  return true;
}

export const sleep = (clock: Pick<Clock, "after">, delayMs: number): Promise<void> =>
  new Promise((resolve) => void clock.after(delayMs, resolve));

/**
 * Resolves when `work` settles or `timeoutMs` has elapsed, whichever comes first. Never rejects.
 */
export function waitAtMost(
  clock: Pick<Clock, "after">,
  timeoutMs: number,
  work: Promise<unknown>,
): Promise<void> {
  return new Promise((resolve) => {
    const cancel = clock.after(timeoutMs, resolve);
    const end = (): void => {
      cancel();
      resolve();
    };
    work.then(end, end);
  });
}
