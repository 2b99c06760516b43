/**
 * Connects a page to its host, the worker that runs the nara. Chooses the best kind of worker that
 * the browser supports.
 */
import { after } from "../../adapters/clock.ts";
import { downloadAgain } from "../../shared/retry-download.ts";
import { createWebLocks, type Locks } from "../base/locks.ts";
import {
  connectToOtherTab,
  openBroadcastChannel,
  openLeadingTabWorker,
} from "../messaging/leading-tab.ts";
import type { ToHost, ToLink, WorkerPort } from "../messaging/messages.ts";
import { createHostLink, type HostLink } from "./host-link.ts";

export type { HostError } from "./host-link.ts";

export interface WorkerScript {
  readonly url: string;
  /** Selects the nara. Pages with the same name share a worker (worker-names.ts). */
  readonly name: string;
}

/**
 * The minimum interval between reloads of an outdated page. It prevents a tight loop if a reload
 * does not fetch the current build.
 */
const reloadIntervalMs = 15_000;

/**
 * Creates the page's link to its host. The first `hello()` opens the worker. From then on, the host
 * is notified automatically when the page is closed or restored.
 *
 * @param bringsNara true if the user may be about to sign in. Signing in restores an existing nara,
 *   so the host must not create a new one
 * @param invitation the invitation code in the page's URL, if any
 */
export function connectToHost(
  script: WorkerScript,
  bringsNara: boolean,
  invitation?: string,
): Omit<HostLink, "leave"> {
  const link = createHostLink({
    clock: { after },
    locks: choosePageLocks(),
    origin: location.origin,
    loadedAtMs: Date.now(),
    reload: reloadOutdatedPage,
    bringsNara,
    invitation,
    pageLock: `tab ${[...crypto.getRandomValues(new Uint32Array(4))].join("-")}`,
    isVisible: () => document.visibilityState === "visible",
    openWorker: (wasUnresponsive, mayBeStalled) =>
      openWorker(script, wasUnresponsive, mayBeStalled),
  });

  window.addEventListener("pagehide", () => link.leave());
  window.addEventListener("pageshow", ({ persisted }) => {
    if (persisted) link.hello();
  });
  // Say hello again, because browsers may terminate or restart a worker while its pages are hidden
  // (WebKit bug 318873).
  document.addEventListener("visibilitychange", () => {
    if (document.visibilityState === "visible") link.hello();
  });

  return {
    ...link,
    post: (message) => {
      link.post(message);
      if (message.type === "command" && message.name !== "setFocused") requestPersistentStorage();
    },
  };
}

function reloadOutdatedPage(): void {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  const delayMs = navigation?.type === "reload" ? reloadIntervalMs - performance.now() : 0;
  setTimeout(() => location.reload(), delayMs);
}

/**
 * Requests persistent storage, so that the browser does not evict the soul when disk space is low.
 * Some browsers show a prompt, so this does nothing until the user has interacted with the page.
 */
function requestPersistentStorage(): void {
  if (!navigator.userActivation.hasBeenActive) return;
  navigator.storage?.persist?.().catch(() => {
    // Best effort: the storage stays evictable, but the user can still export the soul.
  });
}

/**
 * Opens the worker that hosts the nara: a SharedWorker if possible, otherwise the worker of a tab
 * that is elected as leader, and otherwise a dedicated worker for this page
 * (docs/explanation/browser.md).
 *
 * @param wasUnresponsive true if the previous worker was unresponsive, possibly because its tab is
 *   frozen
 * @param mayBeStalled true if the download of the script may have stalled. A cache-busting query then
 *   forces a new request.
 */
export function openWorker(
  { url: workerUrl, name: workerName }: WorkerScript,
  wasUnresponsive: boolean,
  mayBeStalled: boolean,
): WorkerPort {
  const url = mayBeStalled ? `${workerUrl}?again` : workerUrl;
  // The worker's runtime imports the script under its plain URL, and would wait behind the stalled
  // request in the HTTP cache. Replace that entry; a failure leads to another attempt.
  if (mayBeStalled) downloadAgain(workerUrl).catch(() => {});
  const openOwn = (): WorkerPort => openDedicated(url, workerName);
  if (isStorageForbidden()) return openOwn();
  const shared = openShared(url, workerName);
  if (shared !== undefined) return shared;
  const locks = choosePageLocks();
  if (locks === undefined) return openOwn();
  return openLeadingTabWorker({
    workerName,
    takesLead: wasUnresponsive,
    locks,
    openWorker: openOwn,
    connectToOtherTab: () =>
      connectToOtherTab(openBroadcastChannel, workerName, crypto.randomUUID()),
  });
}

/** Returns undefined if Web Locks are unavailable. */
const choosePageLocks = (): Locks | undefined =>
  navigator.locks === undefined || isStorageForbidden()
    ? undefined
    : createWebLocks(navigator.locks);

/**
 * Detects whether the browser blocks storage, as some do in third-party iframes. SharedWorker and
 * Web Locks are then blocked too, but cannot be feature-detected: they exist, and fail only when
 * used.
 */
function isStorageForbidden(): boolean {
  try {
    return localStorage === null;
  } catch {
    return true;
  }
}

/**
 * Opens a SharedWorker. Returns undefined if the browser lacks or forbids it, as in some private
 * windows.
 */
function openShared(url: string, workerName: string): WorkerPort | undefined {
  if (typeof SharedWorker === "undefined") return undefined;
  let outlivesPages = false;
  const options = {
    type: "module" as const,
    name: workerName,
    /**
     * The getter detects support: only browsers that implement the option read it (Chromium 148 and
     * later).
     */
    get extendedLifetime() {
      outlivesPages = true;
      return true;
    },
  };
  try {
    const worker = new SharedWorker(url, options);
    return { ...portOf(worker.port, worker, url), outlivesPages, close: () => worker.port.close() };
  } catch {
    return undefined;
  }
}

function openDedicated(url: string, workerName: string): WorkerPort {
  const worker = new Worker(url, { type: "module", name: workerName });
  return { ...portOf(worker, worker, url), outlivesPages: false, close: () => worker.terminate() };
}

interface MessageEndpoint {
  postMessage(message: ToHost): void;
  onmessage: ((event: MessageEvent) => void) | null;
}

/**
 * Wraps a worker as a port. Its messages are not validated, because the worker is same-origin, and
 * the handshake ensures the same build.
 */
function portOf(
  channel: MessageEndpoint,
  worker: AbstractWorker,
  url: string,
): Pick<WorkerPort, "post" | "onMessage" | "onError"> {
  return {
    post: (message) => channel.postMessage(message),
    onMessage: (listener) => {
      channel.onmessage = ({ data }: MessageEvent<ToLink>) => listener(data);
    },
    onError: (listener) => {
      worker.onerror = () => {
        // Refresh the HTTP cache, which may hold a bad response that would also break the next
        // worker.
        downloadAgain(url).catch(() => {});
        listener();
      };
    },
  };
}
