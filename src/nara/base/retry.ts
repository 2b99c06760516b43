/**
 * Retries with exponential backoff and jitter, and other waits on the injected clock. A loop uses
 * {@link retry}. Code that is driven by events sets its own timer with {@link backoffMs}.
 */
import type { Clock, Random } from "./ports.ts";

export interface Backoff {
  /** The delay before the first retry. It doubles with each further one. */
  readonly firstMs: number;
  /** The longest delay. Unlimited by default. */
  readonly maxMs?: number;
}

/**
 * The delay before the next attempt.
 *
 * @param retries how many retries have been made already
 * @param random adds jitter, which shortens the delay by up to half. Pass it wherever many clients can
 * fail at the same time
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
  /** A service passes its context, whose timers end when the nara stops. */
  readonly clock: Pick<Clock, "after">;
  /** For jitter, see {@link backoffMs}. */
  readonly random?: Pick<Random, "fraction">;
  /** Retries after the first attempt. Unlimited by default. */
  readonly maxRetries?: number;
  /** Checked before each delay and each retry. */
  readonly isCancelled?: () => boolean;
}

/**
 * Calls `attempt` until it resolves with true. An attempt that rejects is not retried.
 *
 * @returns false if it was cancelled, or all attempts have failed
 */
export async function retry(
  attempt: () => Promise<boolean>,
  options: RetryOptions,
): Promise<boolean> {
  const { clock, random, maxRetries, isCancelled } = options;
  for (let retries = 0; !(await attempt()); retries++) {
    if (retries === maxRetries || isCancelled?.()) return false;
    await sleep(clock, backoffMs(options, retries, random));
    if (isCancelled?.()) return false;
  }
  return true;
}

export const sleep = (clock: Pick<Clock, "after">, delayMs: number): Promise<void> =>
  new Promise((resolve) => void clock.after(delayMs, resolve));

/** Resolves when the work is done, or after `timeoutMs`. */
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
