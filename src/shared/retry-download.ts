/** Repeats a download that has failed (docs/explanation/loading.md). */
import { retry } from "../nara/base/retry.ts";

const clock = {
  after(delayMs: number, task: () => void) {
    const timer = setTimeout(task, delayMs);
    return () => clearTimeout(timer);
  },
};

/**
 * Calls `attempt` until it resolves, with exponential backoff.
 *
 * @param signal ends the wait at once, also if an attempt hangs. Then the result is undefined.
 */
export function retryDownload<Result>(
  attempt: () => Promise<Result>,
  signal: AbortSignal,
): Promise<Result | undefined> {
  return new Promise((resolve) => {
    if (signal.aborted) return resolve(undefined);
    signal.addEventListener("abort", () => resolve(undefined));
    const download = async (): Promise<boolean> => {
      try {
        resolve(await attempt());
        return true;
      } catch {
        return false;
      }
    };
    void retry(download, {
      firstMs: 1000,
      maxMs: 120_000,
      clock,
      isCancelled: () => signal.aborted,
    });
  });
}
