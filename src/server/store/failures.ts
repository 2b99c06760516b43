/**
 * Helpers for the places that handle a `StoreError`: a request fails as unavailable, a command
 * exits with an error, and background work is retried. All other code lets it propagate, because a
 * failed read must not make a reserved name look free. Any other exception is a bug, and is rethrown.
 */

import type { Clock } from "../../nara/base/ports.ts";
import { backoffMs, sleep } from "../../nara/base/retry.ts";
import { catchOnly } from "../../relay/base/failures.ts";
import { StoreError } from "./store.ts";

export const storeBackoff = { firstMs: 1000, maxMs: 60_000 };

/**
 * Creates a rejection handler that catches only a `StoreError`.
 *
 * @example handle(request).catch(onStoreError(() => err("unavailable")))
 */
export const onStoreError = catchOnly(StoreError);

/** The rejection handler for background work that runs again anyway, or may be skipped. */
export const ignoreStoreError = onStoreError(() => undefined);

/**
 * Repeats an idempotent task with backoff for as long as it fails with a `StoreError`. Resolves with
 * undefined if the signal aborts first.
 */
export async function retryOnStoreError<Output>(
  clock: Pick<Clock, "after">,
  task: () => Promise<Output>,
  signal?: AbortSignal,
): Promise<Output | undefined> {
  for (let retries = 0; !signal?.aborted; retries++) {
    try {
      return await task();
    } catch (error) {
      if (!(error instanceof StoreError)) throw error;
      await sleep(clock, backoffMs(storeBackoff, retries));
    }
  }
  return undefined;
}
