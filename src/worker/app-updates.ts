/**
 * Installs the service worker, which stores the app, and says when it has stored a newer version.
 * Then it keeps the memories of the nara for a moment, while the nara's worker is replaced
 * (docs/explanation/phone-app.md).
 */
import { keepTrying } from "../shared/keep-trying.ts";

/** A version of the app that is stored, but not used yet. */
export interface WaitingVersion {
  /** It was stored before this page started. */
  readonly isFoundAtStart: boolean;
  /** Unless `onlyIfAlone` and there are other tabs, this version takes over and all tabs reload. */
  takeOver(options: TakeOver): void;
}

interface TakeOver {
  /** The new version gets it from {@link collectMemories}. */
  readonly memories: Blob | undefined;
  readonly onlyIfAlone: boolean;
}

export type ToServiceWorker =
  | ({ readonly type: "take-over" } & TakeOver)
  | { readonly type: "store-missing" }
  /** The answer goes to the port that comes with the message. */
  | { readonly type: "collect-memories" };

/** Browsers have no service workers on pages without HTTPS, and `npm run dev` has none. */
const container = (): ServiceWorkerContainer | undefined =>
  import.meta.env.PROD ? navigator.serviceWorker : undefined;

/** @param signal ends the calls of `onWaiting`. */
export function installServiceWorker(
  onWaiting: (version: WaitingVersion) => void,
  signal: AbortSignal,
): void {
  const serviceWorkers = container();
  if (serviceWorkers === undefined || signal.aborted) return;
  // Some private windows forbid it. The page works without it.
  const register = () => serviceWorkers.register(`${import.meta.env.BASE_URL}service-worker.js`);
  let watched: ServiceWorkerRegistration | undefined;
  const install = async (): Promise<void> => {
    // The browser removes a registration whose first install has failed.
    const registration = await register();
    if (registration !== watched) watchVersions(registration, onWaiting, signal);
    watched = registration;
    if (!navigator.onLine) return;
    registration.active?.postMessage({ type: "store-missing" } satisfies ToServiceWorker);
    if (registration.installing === null) await registration.update();
    await installed(registration.installing);
  };
  let attempts = new AbortController();
  const installLatest = (): void => {
    attempts.abort();
    attempts = new AbortController();
    void keepTrying(install, attempts.signal);
  };
  installLatest();
  signal.addEventListener("abort", () => attempts.abort());
  addEventListener("online", installLatest, { signal });
  // Browsers look for a new version when a page starts, but installed apps are often only resumed.
  const whenResumed = (): void => {
    if (document.visibilityState === "visible") installLatest();
  };
  document.addEventListener("visibilitychange", whenResumed, { signal });
}

/** Rejects if the install fails. */
const installed = (worker: ServiceWorker | null): Promise<void> =>
  new Promise((resolve, reject) => {
    if (worker === null) return resolve();
    const settle = (): void =>
      worker.state === "redundant" ? reject(new Error("The install has failed.")) : resolve();
    worker.addEventListener("statechange", settle, { once: true });
  });

/** The memories that the last version of the app left. They are given to one page only. */
export async function collectMemories(): Promise<Blob | undefined> {
  const serviceWorker = container()?.controller;
  if (serviceWorker === undefined || serviceWorker === null) return undefined;
  return new Promise((resolve) => {
    const { port1, port2 } = new MessageChannel();
    port1.onmessage = ({ data }: MessageEvent<Blob | undefined>) => resolve(data);
    const message: ToServiceWorker = { type: "collect-memories" };
    serviceWorker.postMessage(message, [port2]);
  });
}

function watchVersions(
  registration: ServiceWorkerRegistration,
  onWaiting: (version: WaitingVersion) => void,
  signal: AbortSignal,
): void {
  if (signal.aborted) return;
  const watch = (worker: ServiceWorker | null, isFoundAtStart: boolean): void => {
    // The first version in this browser replaces nothing.
    if (worker === null || registration.active === null) return;
    const takeOver = (options: TakeOver): void => {
      const message: ToServiceWorker = { type: "take-over", ...options };
      worker.postMessage(message);
      // It is active already if the person has cancelled an earlier reload.
      if (worker.state === "activated") location.reload();
    };
    const followState = (): void => {
      if (worker.state === "installed") onWaiting({ isFoundAtStart, takeOver });
      if (worker.state === "activated") location.reload();
    };
    worker.addEventListener("statechange", followState, { signal });
    followState();
  };
  watch(registration.waiting, true);
  const watchNext = (): void => watch(registration.installing, false);
  registration.addEventListener("updatefound", watchNext, { signal });
  watchNext();
}
