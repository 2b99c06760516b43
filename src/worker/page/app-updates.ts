/**
 * The page's side of app updates (docs/explanation/browser.md). The page registers the service
 * worker, and checks for new builds. A new service worker activates without waiting, and every page
 * then reloads.
 *
 * To preserve the nara's ledger across that reload, the page sends it to the new service worker,
 * and the reloaded page collects it. `ToServiceWorker` calls the ledger `memories`.
 */

import { waitAtMost } from "../../nara/base/retry.ts";
import { retryDownload } from "../../shared/retry-download.ts";
import { timers } from "../../shared/watched-fetch.ts";
import { findHeldDownBuild } from "../base/last-update.ts";
import { probeServer } from "../base/own-server.ts";
import { updateChannel } from "../base/worker-names.ts";

/**
 * Messages to the service worker. A page may send them to the service worker of a different build,
 * so this type may only be extended.
 */
export type ToServiceWorker =
  | { readonly type: "store-missing" }
  | { readonly type: "hold-memories"; readonly memories: Blob }
  /** The service worker responds on the port that is transferred with this message. */
  | { readonly type: "collect-memories" };

/** Nobody waits for an update, and each attempt may download a whole build. */
const updateBackoff = { firstMs: 1000, maxMs: 120_000 };
/** With that backoff, this many attempts take 15 s. */
const failuresUntilReported = 5;

/**
 * Returns undefined where there is no service worker: on pages without HTTPS, and in `npm run dev`.
 */
const container = (): ServiceWorkerContainer | undefined =>
  import.meta.env.PROD ? navigator.serviceWorker : undefined;

/**
 * Returns the registration, if any. Errors are ignored, because some private windows forbid service
 * workers, and the page works without one.
 */
const findRegistration = async (): Promise<ServiceWorkerRegistration | undefined> =>
  container()
    ?.getRegistration()
    .catch(() => undefined);

const post = (worker: ServiceWorker | null, message: ToServiceWorker): void =>
  worker?.postMessage(message);

export interface UpdateDeps {
  /**
   * The first install waits for this promise, so that its downloads do not slow down the first
   * visit.
   */
  readonly firstScreenShown: Promise<void>;
  /**
   * Exports the nara's ledger. After the reload, the new page retrieves it with {@link
   * collectLedger}.
   */
  exportLedger(): Promise<Blob | undefined>;
  /** Reports whether updates keep failing although the server can be reached. */
  setFailing(isFailing: boolean): void;
}

/** Keeps the page up to date with the server's build. Call it once per page. */
export async function followUpdates(deps: UpdateDeps): Promise<void> {
  const serviceWorkers = container();
  if (serviceWorkers === undefined) return;
  // Transfer the ledger while the new service worker installs. Its activation reloads the pages,
  // which stops the nara.
  void serviceWorkers.ready.then((registration) =>
    registration.addEventListener("updatefound", async () => {
      const next = registration.installing;
      const memories = await deps.exportLedger();
      if (memories !== undefined) post(next, { type: "hold-memories", memories });
    }),
  );
  // Also check the registration, because a page has no controller after a hard reload, even if a
  // service worker is installed.
  let isInstalled = Boolean(serviceWorkers.controller ?? (await findRegistration())?.active);
  serviceWorkers.addEventListener("controllerchange", () => {
    if (isInstalled) location.reload();
    isInstalled = true;
  });
  if (!isInstalled) await deps.firstScreenShown;

  let failures = 0;
  const attemptUpdate = async (): Promise<void> => {
    const result = await installLatest(serviceWorkers).catch(() => "check-failed" as const);
    const isStuck = result !== "done" && isInstalled && !(await isExpected(result));
    failures = isStuck ? failures + 1 : 0;
    deps.setFailing(failures >= failuresUntilReported);
    if (result !== "done") throw new Error(`Failed to update the service worker: ${result}`);
  };
  let attempts = new AbortController();
  const checkForUpdate = (): void => {
    attempts.abort();
    attempts = new AbortController();
    retryDownload(attemptUpdate, attempts.signal, updateBackoff);
  };
  checkForUpdate();
  addEventListener("online", checkForUpdate);
  new BroadcastChannel(updateChannel).onmessage = checkForUpdate;
  // Installed apps are often resumed instead of reloaded, and browsers do not check for updates on
  // resume.
  document.addEventListener("visibilitychange", () => {
    if (document.visibilityState === "visible") checkForUpdate();
  });
}

const maxWaitForUpdateMs = 20_000;

/**
 * Checks for an update, and gives it some time to reload the page. Await it before consuming a
 * single-use link, which the reload would lose.
 */
export async function waitForPendingUpdate(): Promise<void> {
  const registration = await findRegistration();
  if (!registration?.active) return;
  const failed = registration.update().then(() => {
    const next = registration.installing ?? registration.waiting;
    return next && reachState(next, ["redundant"]);
  });
  await waitAtMost(timers, maxWaitForUpdateMs, failed);
}

/**
 * Retrieves the ledger that the previous build left with the service worker. Only the first caller
 * receives it.
 */
export async function collectLedger(): Promise<Blob | undefined> {
  const serviceWorker = container()?.controller;
  if (!serviceWorker) return undefined;
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }: MessageEvent<Blob | undefined>) => resolve(data);
    serviceWorker.postMessage({ type: "collect-memories" } satisfies ToServiceWorker, [port2]);
  });
}

/** Returns whether an outage, a login, a redirect or the hold-down time explains a failure. */
const isExpected = async (failure: "check-failed" | "install-failed"): Promise<boolean> =>
  failure === "check-failed"
    ? (await probeServer()) !== "reachable"
    : (await findHeldDownBuild()) !== undefined;

/**
 * Installs the server's current build if it differs, and otherwise repairs the cache. Rejects if
 * the service worker's script cannot be loaded.
 */
async function installLatest(
  serviceWorkers: ServiceWorkerContainer,
): Promise<"done" | "install-failed"> {
  // Register on every attempt, because the browser removes a registration whose first install
  // failed.
  const registration = await serviceWorkers.register(
    `${import.meta.env.BASE_URL}service-worker.js`,
  );
  if (!navigator.onLine) return "done";
  if (registration.installing === null) await registration.update();
  const next = registration.installing;
  if (next === null) post(registration.active, { type: "store-missing" });
  else await reachState(next, ["installed", "redundant"]);
  return next?.state === "redundant" ? "install-failed" : "done";
}

const reachState = (worker: ServiceWorker, states: readonly ServiceWorkerState[]): Promise<void> =>
  new Promise((resolve) => {
    worker.addEventListener("statechange", () => states.includes(worker.state) && resolve());
  });
