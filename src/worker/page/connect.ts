/** Connects a page to the host of its nara, in the best kind of worker that the browser allows. */
import { after } from "../../adapters/clock.ts";
import type { Language } from "../../locales/languages.ts";
import { createWebLocks, type Locks } from "../base/locks.ts";
import workerUrl from "../host/nara-worker.ts?worker&url";
import {
  connectToOtherTab,
  openBroadcastChannel,
  openLeadingTabWorker,
} from "../messaging/leading-tab.ts";
import type { ToHost, ToLink, WorkerPort } from "../messaging/messages.ts";
import { reloadForUpdate } from "./app-updates.ts";
import { createHostLink, type HostLink } from "./host-link.ts";

export type { HostTrouble } from "./host-link.ts";

/** If a reload has not brought the current build, the next one follows after this time. */
const reloadIntervalMs = 15_000;

/**
 * The first `hello()` opens the worker. After that, the host learns when this page closes or returns.
 *
 * @param workerName whose nara it is (worker-names.ts).
 * @param bringsNara the person may bring a nara from another device. So the host creates none.
 * @param language in which the nara makes its texts.
 * @param invitation the code in the address of the page, if it has one.
 */
export function connectToHost(
  workerName: string,
  bringsNara: boolean,
  language: Language,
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
    language,
    // The prefix tells this page from a legacy one (service-worker.ts).
    pageLock: `tab ${[...crypto.getRandomValues(new Uint32Array(4))].join("-")}`,
    // Timers of hidden pages are slow, so these cannot tell whether a worker is silent.
    openWorker: (isLastSilent, mayHang) =>
      openWorker(workerName, isLastSilent && document.visibilityState === "visible", mayHang),
  });

  window.addEventListener("pagehide", () => link.leave());
  window.addEventListener("pageshow", ({ persisted }) => {
    if (persisted) link.hello();
  });
  // Browsers may end or restart a worker while its pages are hidden (WebKit bug 318873).
  document.addEventListener("visibilitychange", () => {
    if (document.visibilityState === "visible") link.hello();
  });

  return {
    ...link,
    post: (message) => {
      link.post(message);
      if (message.type === "command" && message.name !== "setFocused") askForPersistentStorage();
    },
  };
}

function reloadOutdatedPage(): void {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  const delayMs = navigation?.type === "reload" ? reloadIntervalMs - performance.now() : 0;
  setTimeout(reloadForUpdate, delayMs);
}

/**
 * Asks the browser not to delete the soul when storage runs short. Some browsers ask the person, so
 * this happens only after the person has used the page. The page itself sends commands before that.
 */
function askForPersistentStorage(): void {
  if (!navigator.userActivation?.hasBeenActive) return;
  navigator.storage?.persist?.().catch(() => {
    // Without it, the browser may delete the soul. The person can still export it.
  });
}

/**
 * Opens the worker that hosts the nara, as the browser allows it (docs/explanation/hosts.md).
 *
 * @param workerName pages with the same name share a worker (worker-names.ts).
 * @param isLastSilent the last worker did not answer. It may belong to a frozen tab.
 * @param mayHang the download of its script may hang. Only another address makes the browser ask again.
 */
export function openWorker(
  workerName: string,
  isLastSilent: boolean,
  mayHang: boolean,
): WorkerPort {
  const url = mayHang ? `${workerUrl}?again` : workerUrl;
  const openOwn = (): WorkerPort => openDedicated(url, workerName);
  if (isStorageForbidden()) return openOwn();
  const shared = openShared(url, workerName);
  if (shared !== undefined) return shared;
  const locks = choosePageLocks();
  if (locks === undefined) return openOwn();
  return openLeadingTabWorker({
    workerName,
    takesLead: isLastSilent,
    locks,
    openWorker: openOwn,
    connectToOtherTab: () =>
      connectToOtherTab(openBroadcastChannel, workerName, crypto.randomUUID()),
  });
}

/** Undefined where there are no Web Locks. */
const choosePageLocks = (): Locks | undefined =>
  navigator.locks === undefined || isStorageForbidden()
    ? undefined
    : createWebLocks(navigator.locks);

/**
 * Some browsers forbid frames of other websites to store anything. Then they also have no SharedWorker and
 * no locks, but nothing says so before their use fails.
 */
function isStorageForbidden(): boolean {
  try {
    return localStorage === null;
  } catch {
    return true;
  }
}

/** Undefined if the browser has no SharedWorker or forbids it, as in some private windows. */
function openShared(url: string, workerName: string): WorkerPort | undefined {
  if (typeof SharedWorker === "undefined") return undefined;
  let outlivesPages = false;
  const options = {
    type: "module" as const,
    name: workerName,
    /** Only browsers that support the option read it (Chromium 148 and later). */
    get extendedLifetime() {
      outlivesPages = true;
      return true;
    },
  };
  try {
    const worker = new SharedWorker(url, options);
    return { ...portOf(worker.port, worker), outlivesPages, close: () => worker.port.close() };
  } catch {
    return undefined;
  }
}

function openDedicated(url: string, workerName: string): WorkerPort {
  const worker = new Worker(url, { type: "module", name: workerName });
  return { ...portOf(worker, worker), outlivesPages: false, close: () => worker.terminate() };
}

interface MessageEndpoint {
  postMessage(message: ToHost): void;
  onmessage: ((event: MessageEvent) => void) | null;
}

/** Messages of the worker are not parsed: it has our origin, and `welcome` compares the versions. */
function portOf(
  channel: MessageEndpoint,
  worker: AbstractWorker,
): Pick<WorkerPort, "post" | "onMessage" | "onError"> {
  return {
    post: (message) => channel.postMessage(message),
    onMessage: (listener) => {
      channel.onmessage = ({ data }: MessageEvent<ToLink>) => listener(data);
    },
    onError: (listener) => {
      worker.onerror = () => {
        // The browser's cache may keep a wrong answer, and would give it to the next worker too.
        fetch(workerUrl, { cache: "reload" })
          .then((answer) => answer.blob())
          .catch(() => {});
        listener();
      };
    },
  };
}
