/**
 * Hosts a nara for its pages in a shared or a dedicated worker (docs/explanation/browser.md). Both
 * kinds run the same script.
 */

import { after, createSystemClock, systemTime } from "../../adapters/clock.ts";
import { createIndexedDbStore } from "../../adapters/database.ts";
import { trackStrangerPolicy } from "../../adapters/policy-tracker.ts";
import { createSystemRandom } from "../../adapters/random.ts";
import { createServerTime, parseDateHeader } from "../../adapters/server-time.ts";
import type { Log } from "../../nara/base/ports.ts";
import { recoveryCookiePath } from "../../shared/addresses.ts";
import { capabilitiesHeader } from "../../shared/capabilities.ts";
import {
  downloadAgain,
  onDownloadFailed,
  retryDownload,
  watchDownload,
} from "../../shared/retry-download.ts";
import { strangerPolicyHeader } from "../../shared/server-contract.ts";
import { chooseLocks, createNoopLocks, type Locks } from "../base/locks.ts";
import { fetchFromSite, fetchText, hasServer } from "../base/own-server.ts";
import { mainWorkerName } from "../base/worker-names.ts";
import type { NaraFactoryDeps } from "../hosted-nara/browser-ports.ts";
import { acceptOtherTabs, openBroadcastChannel } from "../messaging/leading-tab.ts";
import { trackCapabilities } from "../storage/capability-tracker.ts";
import {
  createRecoveryCookie,
  noRecoveryCookie,
  type RecoveryCookieDeps,
} from "../storage/recovery-cookie.ts";
import { createSoulStore } from "../storage/soul-store.ts";
import { createHostStorage } from "../storage/storage.ts";
import { createHost, type Host } from "./host.ts";
import type { HostRuntime } from "./host-runtime.ts";

/** Downloads the worker's second stage. Like `import()`, it may be called repeatedly. */
type ImportRuntime = () => Promise<{ createRuntime(deps: NaraFactoryDeps): Promise<HostRuntime> }>;

export function startHost(importRuntime: ImportRuntime): void {
  // The runtime's chunk imports shared code from this script, which is evaluated again if the worker
  // was opened under another URL, and in some versions of WebKit. Only one host may be created.
  if ("SharedWorkerGlobalScope" in self) {
    const scope = self as unknown as SharedWorkerGlobalScope;
    if (scope.onconnect === null) hostForAllTabs(scope, importRuntime);
  } else {
    const scope = self as unknown as DedicatedWorkerGlobalScope;
    if (scope.onmessage === null) hostForOneTab(scope, importRuntime);
  }
}

/**
 * Runs the host in a SharedWorker. `onconnect` must be set synchronously, because a missed
 * `connect` event is not dispatched again.
 */
function hostForAllTabs(scope: SharedWorkerGlobalScope, importRuntime: ImportRuntime): void {
  const host = createBrowserHost(scope, importRuntime, chooseLocks(scope.navigator));
  const connect = holdHostLock(scope, host);
  scope.onconnect = ({ ports }) => {
    for (const port of ports) {
      connect({
        post: (message) => port.postMessage(message),
        onMessage: (listener) => {
          port.onmessage = ({ data }) => listener(data);
        },
      });
    }
  };
}

/**
 * Runs the host in a tab's dedicated worker. With Web Locks, that tab is the elected leader, and
 * its worker also serves the other tabs.
 */
function hostForOneTab(scope: DedicatedWorkerGlobalScope, importRuntime: ImportRuntime): void {
  const host = createBrowserHost(scope, importRuntime, {
    ...chooseLocks(scope.navigator),
    // Skip the lock that stops two workers from running the same nara, because only the leader has
    // a worker. A frozen leader would never release that lock, and would block the next leader.
    tryAcquire: createNoopLocks().tryAcquire,
  });
  const connect = holdHostLock(scope, host);
  connect({
    ownsWorker: true,
    post: (message) => scope.postMessage(message),
    onMessage: (listener) => {
      scope.onmessage = ({ data }) => listener(data);
    },
  });
  // The other tabs ping the worker instead, because it keeps its lock while its own tab is frozen.
  if (scope.navigator.locks !== undefined)
    acceptOtherTabs(openBroadcastChannel, scope.name, host.connect);
}

/**
 * Holds a Web Lock until the worker terminates. Returns a function that connects a page and tells it
 * the lock's name, so that the page can wait for the worker's death.
 */
function holdHostLock({ crypto, navigator }: WorkerScope, host: Host): Host["connect"] {
  const hostLock = `host ${crypto.getRandomValues(new Uint32Array(4)).join("-")}`;
  const held = new Promise((resolve) => chooseLocks(navigator).acquire(hostLock, resolve));
  return (port) => {
    host.connect(port);
    void held.then(() => port.post({ type: "locked", hostLock }));
  };
}

/** The members of the global scope that shared and dedicated workers have in common. */
type WorkerScope = Pick<WorkerGlobalScope, "addEventListener" | "crypto" | "navigator"> & {
  readonly name: string;
  close(): void;
};

function createBrowserHost(scope: WorkerScope, importRuntime: ImportRuntime, locks: Locks): Host {
  const storage = createHostStorage(createIndexedDbStore(scope.name, () => void storage.check()));
  const policy = trackStrangerPolicy(storage);
  const capabilities = trackCapabilities(storage, hasServer ? undefined : new Set());
  const fetchServerTime = async (): Promise<number | undefined> => {
    // Some proxies respond to this path themselves. Their clock is as good as the server's.
    const response = await fetchFromSite("healthz", "HEAD");
    if (typeof response === "string") return undefined;
    policy.update(response.headers.get(strangerPolicyHeader));
    capabilities.update(response.headers.get(capabilitiesHeader));
    return parseDateHeader(response.headers.get("date"));
  };
  /** A cached response may carry an old date, but no cache has this path. */
  const fetchStaticHostTime = async (): Promise<number | undefined> => {
    const response = await fetchFromSite(`time-${Math.random().toString(36).slice(2)}`, "HEAD");
    return typeof response === "string" ? undefined : parseDateHeader(response.headers.get("date"));
  };
  const time = createServerTime({
    device: systemTime,
    after,
    fetchServerTime: hasServer ? fetchServerTime : fetchStaticHostTime,
  });
  const shared = {
    clock: createSystemClock(time),
    random: createSystemRandom(),
    log: logToConsole,
  };
  logUncaughtErrors(scope, shared.log);
  const prepareRuntime = async (): Promise<HostRuntime> => {
    void time.check();
    const { createRuntime } = await importRuntime();
    const { subtle } = scope.crypto;
    return createRuntime({ ...shared, values: storage, policy, subtle, time });
  };
  let runtime: Promise<HostRuntime> | undefined;
  const loadRuntime = (): Promise<HostRuntime> => {
    runtime ??= watchDownload(
      prepareRuntime().catch(async (error: unknown) => {
        shared.log({ level: "error", service: "host", text: stackOf(error) });
        // No nara runs yet, so abort even if the repair fails. The pages then report the error.
        await repairChunks().finally(host.abort);
        throw error;
      }),
    );
    return runtime;
  };
  const requestCookieAndPrefetch: RecoveryCookieDeps["request"] = (method, body) => {
    const response = fetchText(recoveryCookiePath(location), method, body);
    // On a first visit, this is the last request before the nara is shown. Prefetch the runtime
    // behind it, so that the network does not idle. A failure is left to `loadRuntime`.
    importRuntime().catch(() => {});
    return response;
  };
  const store = createSoulStore(storage);
  // A stored nara needs the runtime in any case, and a slow page says hello late.
  void store.read().then(({ status }) => {
    if (status === "found") void loadRuntime();
  });
  const host = createHost({
    ...shared,
    workerName: scope.name,
    loadedAtMs: Date.now(),
    storage,
    store,
    locks,
    // The recovery cookie restores the user's nara, so only the app's worker may use it. An embed
    // must run a separate nara, even where the browser would send the cookie.
    cookie:
      hasServer && scope.name === mainWorkerName
        ? createRecoveryCookie({
            ...shared,
            isSecureContext,
            unwrapSoul: async (...args) => (await loadRuntime()).unwrapSoul(...args),
            request: requestCookieAndPrefetch,
          })
        : noRecoveryCookie,
    time,
    capabilities,
    loadRuntime,
    deviceGib: (scope.navigator as { readonly deviceMemory?: number }).deviceMemory,
    close: () => scope.close(),
  });
  onDownloadFailed((signal) =>
    retryDownload(async () => {
      await repairChunks(signal);
      if (!signal.aborted) host.abort();
    }, signal),
  );
  return host;
}

/** Downloads this worker's chunks again. The build lists them in a file next to its script. */
async function repairChunks(signal?: AbortSignal): Promise<void> {
  const list = await downloadAgain(`${location.pathname}.chunks.txt`);
  for (const url of list.match(/^assets\/.+/gm) ?? [])
    if (!signal?.aborted) await downloadAgain(url);
}

/** Includes the message, which only Chromium puts into a stack. */
function stackOf(error: unknown): string {
  const stack = (error instanceof Error && error.stack) || "";
  return stack.startsWith(String(error)) ? stack : `${String(error)}\n${stack}`.trim();
}

function logToConsole({ level, service, text: summary, error }: Parameters<Log>[0]): void {
  const text = error instanceof Error ? `${summary}\n${stackOf(error)}` : summary;
  console[level](`${service}: ${text}`);
  // A SharedWorker's console is hard to find, so `npm run dev` prints its errors too.
  if (import.meta.env.DEV && level === "error")
    fetch("/@worker-error", { method: "POST", body: `${service}: ${text}`, keepalive: true }).catch(
      () => {},
    );
}

/**
 * Logs uncaught errors and marks them as handled, so that a failing handler does not take down the
 * nara.
 */
function logUncaughtErrors(scope: WorkerScope, log: Log): void {
  const logError = (text: string): void => log({ level: "error", service: "host", text });
  scope.addEventListener("error", (event) => {
    event.preventDefault();
    logError(stackOf(event.error ?? event.message));
  });
  scope.addEventListener("unhandledrejection", (event) => {
    event.preventDefault();
    logError(stackOf(event.reason));
  });
}
