/** Opens the worker that hosts the nara. */
import type { WorkerPort } from "./host-link.ts";
import { openLeadingTabWorker } from "./leading-tab.ts";
import { createWebLocks, type Locks } from "./locks.ts";
import workerUrl from "./nara-worker.ts?worker&url";
import type { ToHost, ToLink } from "./protocol.ts";
import { connectToOtherTab, openBroadcastChannel } from "./tab-channels.ts";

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
export const choosePageLocks = (): Locks | undefined =>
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
