/**
 * A task that runs on demand and on a schedule, but never concurrently with itself. Requests that
 * arrive during a run are coalesced into one further run. A failed run is retried with exponential
 * backoff and jitter.
 */
import pLimit from "p-limit";
import type { Cancel } from "../base/ports.ts";
import { errorMessage } from "../base/result.ts";
import { backoffMs } from "../base/retry.ts";
import type { ServiceContext } from "./service.ts";

const backoff = { firstMs: 1000, maxMs: 30_000 };

/**
 * Creates a background task. It first runs when `run` or `runSoon` is called.
 *
 * @param task resolves with true on success. If it resolves with false or rejects, it is retried
 * @param intervalMs returns the delay after a successful run, or undefined to wait for the next
 *   request
 * @param retryDelayMs returns the delay after a failed run, given the number of retries so far
 */
export function createBackgroundTask(
  nara: Pick<ServiceContext, "after" | "random" | "log">,
  task: () => Promise<boolean>,
  intervalMs: () => number | undefined = () => undefined,
  retryDelayMs = (retries: number): number => backoffMs(backoff, retries, nara.random),
) {
  const mutex = pLimit(1);
  let queued: Promise<boolean> | undefined;
  let isStopped = false;
  let failures = 0;
  let isRunning = false;
  /** The delay that `runSoon` has asked for since the last run started. */
  let soonMs: number | undefined;
  let cancelTimer: Cancel | undefined;

  const schedule = (delayMs: number | undefined): void => {
    cancelTimer?.();
    if (!isStopped && delayMs !== undefined) cancelTimer = nara.after(delayMs, run);
  };

  const runNow = async (): Promise<boolean> => {
    queued = undefined;
    if (isStopped) return false;
    cancelTimer?.();
    [isRunning, soonMs] = [true, undefined];
    const succeeded = await task().catch((error: unknown) => {
      nara.log.error(`a background task failed: ${errorMessage(error)}`, error);
      return false;
    });
    failures = succeeded ? 0 : failures + 1;
    isRunning = false;
    schedule(succeeded ? (soonMs ?? intervalMs()) : retryDelayMs(failures - 1));
    return succeeded;
  };

  const run = (): Promise<boolean> => {
    queued ??= mutex(runNow);
    return queued;
  };

  return {
    /**
     * Requests a run. Resolves when a run that started after this call has ended, with true if that
     * run succeeded.
     */
    run,
    /**
     * Requests a run after a delay, which batches the calls until then. The delay starts when the
     * current run has ended, and never brings a retry forward.
     */
    runSoon(delayMs: number): void {
      if (soonMs === undefined && !isRunning && failures === 0) schedule(delayMs);
      soonMs ??= delayMs;
    },
    /** Resolves when the runs that have been requested so far have ended. */
    settled: (): Promise<void> => mutex(() => {}),
    /** Prevents further runs. */
    stop() {
      isStopped = true;
      cancelTimer?.();
    },
  };
}
