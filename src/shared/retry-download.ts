/** Retries failed downloads (docs/explanation/browser.md). */
import { retry } from "../nara/base/retry.ts";

const clock = {
  after(delayMs: number, task: () => void) {
    const timer = setTimeout(task, delayMs);
    return () => clearTimeout(timer);
  },
};

/**
 * Calls `attempt` with exponential backoff until it resolves, and returns its result.
 *
 * @param signal aborting resolves with undefined immediately, even while an attempt is pending
 */
export function retryDownload<Output>(
  attempt: () => Promise<Output>,
  signal: AbortSignal,
): Promise<Output | undefined> {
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
    void retry(download, { firstMs: 1000, maxMs: 120_000, clock, signal });
  });
}
