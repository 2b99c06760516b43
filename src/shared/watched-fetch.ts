import { createWatchdog, type WatchdogDeps } from "../nara/base/watchdog.ts";

/** The platform's timers, for scripts that are too small to bundle a whole clock. */
export const timers: WatchdogDeps["clock"] = {
  monotonicMs: () => performance.now(),
  after(delayMs, task) {
    const timer = setTimeout(task, delayMs);
    return () => clearTimeout(timer);
  },
};

/**
 * Like `fetch`, but aborts the request if its response or the next part of its body stalls. Browsers
 * would wait for minutes, or for ever.
 */
export async function watchedFetch(url: string | URL, init: RequestInit = {}): Promise<Response> {
  const request = new AbortController();
  const abort = (): void => request.abort();
  const watchdog = createWatchdog({ clock: timers, onStalled: abort });
  // `AbortSignal.any` is newer than the oldest supported browsers.
  init.signal?.addEventListener("abort", abort);
  if (init.signal?.aborted) abort();
  watchdog.expect();
  const fetching = fetch(url, { ...init, signal: request.signal });
  // Watch a clone, because a response with another body would lose its type and its URL.
  const watchBody = async (response: Response): Promise<void> => {
    const reader = response.clone().body?.getReader();
    do {
      watchdog.feed();
      watchdog.expect();
    } while (reader !== undefined && !(await reader.read()).done);
  };
  fetching.then(watchBody).then(watchdog.stop, watchdog.stop);
  return fetching;
}
