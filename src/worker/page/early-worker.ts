import { mainWorkerName } from "../base/worker-names.ts";
import type { ToHost } from "../messaging/messages.ts";

/**
 * Opens the nara's worker if the app is cached, so that it loads while the page does
 * (docs/explanation/browser.md). The connection leaves at once, so the host does not count it as a
 * page. An embed has a worker of its own, and a first visit needs the bandwidth for the page.
 */
export function openWorkerEarly(): void {
  // A browser refuses to connect to a running worker with other options (connect.ts).
  const options = { type: "module", name: mainWorkerName, extendedLifetime: true } as const;
  try {
    const controller = navigator.serviceWorker?.controller;
    if (!controller || self !== top) return;
    const { port } = new SharedWorker(new URL("nara-worker.js", controller.scriptURL), options);
    port.postMessage({ type: "leaving" } satisfies ToHost);
  } catch {
    // The browser lacks or forbids it, so the page will choose another kind of worker.
  }
}
