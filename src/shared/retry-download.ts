/**
 * Recovers from failed downloads (docs/explanation/browser.md). A browser remembers a failed module,
 * so a page or worker repairs the HTTP cache, and then restarts.
 */
import { type Backoff, retry } from "../nara/base/retry.ts";
import { timers as clock, watchedFetch } from "./watched-fetch.ts";

export const downloadBackoff = { firstMs: 1000, maxMs: 15_000 };
/** Browsers never time out a module, so a download that takes this long is presumed stalled. */
const stalledAfterMs = 15_000;
const fallbackAfterMs = 10_000;
const failureEvent = "nara-download-failed";

/** Calls `attempt` with exponential backoff until it resolves, or `signal` aborts. */
export function retryDownload(
  attempt: () => Promise<void>,
  signal?: AbortSignal,
  backoff: Backoff = downloadBackoff,
): void {
  const succeeds = () =>
    attempt()
      .then(() => true)
      .catch(() => false);
  void retry(succeeds, { ...backoff, clock, signal });
}

/** Sets how this page or worker recovers. `signal` aborts if the download was only slow. */
export const onDownloadFailed = (recover: (signal: AbortSignal) => void): void =>
  addEventListener(failureEvent, (event) => recover((event as CustomEvent<AbortSignal>).detail));

/** Starts the recovery if `download`, such as an `import()`, fails or stalls. Returns `download`. */
export function watchDownload<Output>(download: Promise<Output>): Promise<Output> {
  const arrival = new AbortController();
  const report = () => dispatchEvent(new CustomEvent(failureEvent, { detail: arrival.signal }));
  const cancelTimer = clock.after(stalledAfterMs, report);
  void download.finally(cancelTimer).then(() => arrival.abort(), report);
  return download;
}

/** Like {@link watchDownload}, but resolves with undefined after a failure, or after ten seconds. */
export const tryDownload = <Output>(download: Promise<Output>): Promise<Output | undefined> =>
  new Promise((resolve) => {
    const giveUp = (): void => resolve(undefined);
    void watchDownload(download)
      .then(resolve, giveUp)
      .finally(clock.after(fallbackAfterMs, giveUp));
  });

/** Downloads a file, and replaces it in the HTTP cache. Rejects if an error page arrives instead. */
export async function downloadAgain(url: string): Promise<string> {
  const response = await watchedFetch(url, { cache: "reload" });
  const isFile = response.ok && !response.headers.get("content-type")?.includes("html");
  // A file is gone if the server has another build, which the restart will load.
  if (!isFile && response.status !== 404) throw new Error(`Failed to download ${url}`);
  return response.text();
}
