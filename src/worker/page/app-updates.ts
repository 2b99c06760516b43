/**
 * The page's side of updates (docs/explanation/updates.md). The page installs the service worker and checks
 * for a new build. A new service worker activates by itself, and every page then reloads.
 */
import { retryDownload } from "../../shared/retry-download.ts";
import { updateChannel } from "../base/worker-names.ts";

/** Pages of one build send these messages to the service worker of the next, so only add to them. */
export type ToServiceWorker =
  | { readonly type: "store-missing" }
  | { readonly type: "hold-memories"; readonly memories: Blob }
  /** The response goes to the port that comes with the message. */
  | { readonly type: "collect-memories" };

const beforeUpdateEvent = "nara-before-update";

/** Browsers have no service workers on pages without HTTPS, and `npm run dev` has none. */
const container = (): ServiceWorkerContainer | undefined =>
  import.meta.env.PROD ? navigator.serviceWorker : undefined;

/** Some private windows forbid service workers. The page works without one. */
const findRegistration = async (): Promise<ServiceWorkerRegistration | undefined> =>
  container()
    ?.getRegistration()
    .catch(() => undefined);

const post = (worker: ServiceWorker | null, message: ToServiceWorker): void =>
  worker?.postMessage(message);

/** The listener can save state that would be lost in {@link reloadForUpdate}. It must be synchronous. */
export const onBeforeUpdate = (listener: () => void): void =>
  addEventListener(beforeUpdateEvent, listener);

export function reloadForUpdate(): void {
  dispatchEvent(new Event(beforeUpdateEvent));
  location.reload();
}

export interface UpdateDeps {
  /** Delays the first install, whose downloads would slow down the first visit. */
  readonly firstScreenShown: Promise<void>;
  /** The page of the new build gets them from {@link collectMemories}. */
  exportMemories(): Promise<Blob | undefined>;
}

/** Keeps the page on the build that the server has. Call it once for each page. */
export async function followUpdates(deps: UpdateDeps): Promise<void> {
  const serviceWorkers = container();
  if (serviceWorkers === undefined) return;
  // The memories are handed over during the install, because the first tab that reloads ends the nara.
  void serviceWorkers.ready.then((registration) =>
    registration.addEventListener("updatefound", async () => {
      const next = registration.installing;
      const memories = await deps.exportMemories();
      if (memories !== undefined) post(next, { type: "hold-memories", memories });
    }),
  );
  // A page has no controller after a forced reload, although a service worker is installed.
  let isInstalled = Boolean(serviceWorkers.controller ?? (await findRegistration())?.active);
  serviceWorkers.addEventListener("controllerchange", () => {
    if (isInstalled) reloadForUpdate();
    isInstalled = true;
  });
  if (!isInstalled) await deps.firstScreenShown;

  let attempts = new AbortController();
  const checkForUpdate = (): void => {
    attempts.abort();
    attempts = new AbortController();
    void retryDownload(() => installLatest(serviceWorkers), attempts.signal);
  };
  checkForUpdate();
  addEventListener("online", checkForUpdate);
  new BroadcastChannel(updateChannel).onmessage = checkForUpdate;
  // Installed apps are often only resumed, and browsers do not check for updates then.
  document.addEventListener("visibilitychange", () => {
    if (document.visibilityState === "visible") checkForUpdate();
  });
}

/**
 * Resolves unless an update is about to reload the page. Await it before using a link that works only
 * once.
 */
export async function waitForPendingUpdate(): Promise<void> {
  const registration = await findRegistration();
  if (!registration?.active) return;
  await registration.update().catch(() => {});
  const next = registration.installing ?? registration.waiting;
  if (next !== null) await reachState(next, ["redundant"]);
}

/** The memories that the previous build handed over. Only one page gets them. */
export async function collectMemories(): Promise<Blob | undefined> {
  const serviceWorker = container()?.controller;
  if (!serviceWorker) return undefined;
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }: MessageEvent<Blob | undefined>) => resolve(data);
    serviceWorker.postMessage({ type: "collect-memories" } satisfies ToServiceWorker, [port2]);
  });
}

/** Rejects if the check or the install fails. */
async function installLatest(serviceWorkers: ServiceWorkerContainer): Promise<void> {
  // Registers each time, because the browser removes a registration whose first install has failed.
  const registration = await serviceWorkers.register(
    `${import.meta.env.BASE_URL}service-worker.js`,
  );
  if (!navigator.onLine) return;
  if (registration.installing === null) await registration.update();
  const next = registration.installing;
  if (next === null) return post(registration.active, { type: "store-missing" });
  await reachState(next, ["installed", "redundant"]);
  if (next.state === "redundant") throw new Error("The install has failed.");
}

const reachState = (worker: ServiceWorker, states: readonly ServiceWorkerState[]): Promise<void> =>
  new Promise((resolve) => {
    worker.addEventListener("statechange", () => states.includes(worker.state) && resolve());
  });
