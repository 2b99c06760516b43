/**
 * The service worker. It precaches and serves the whole app, so that the app opens offline, and so
 * that the page and its worker always come from the same build (docs/explanation/browser.md).
 *
 * A new build activates as soon as it is cached. It does not wait for open pages to close, because
 * a broken or frozen page would block the update.
 *
 * Files are checked against the build's hashes, so that an error page is never cached as the app.
 * CDNs and ad blockers rewrite HTML, so the page itself only needs an element that names the build.
 */
import { cacheNames, setCacheNameDetails } from "workbox-core";
import {
  addPlugins,
  cleanupOutdatedCaches,
  getCacheKeyForURL,
  matchPrecache,
  type PrecacheEntry,
  precacheAndRoute,
} from "workbox-precaching";
import { type ViewName, viewAt } from "../../shared/addresses.ts";
import { buildId } from "../../shared/build-id.ts";
import { readBuildMarker } from "../../shared/build-marker.ts";
import { findInterception } from "../../shared/proxies.ts";
import { findHeldDownBuild, recordActivation } from "../base/last-update.ts";
import { hasServer } from "../base/own-server.ts";
import type { ToServiceWorker } from "../page/app-updates.ts";
import { createBuiltResponse } from "./built-response.ts";
import { showNotifications } from "./notifications.ts";
import { offlineLabPage } from "./offline-lab.ts";

declare const self: ServiceWorkerGlobalScope & {
  /** The URLs and hashes of all files of the app, injected at build time. */
  readonly __WB_MANIFEST: readonly PrecacheEntry[];
};

/** The text of index.html, injected at build time. */
declare const injectedPage: string;

/** The app's base path. */
const basePath = new URL(".", location.href).pathname;

const files = [...self.__WB_MANIFEST];

const viewNameAt = ({ pathname }: URL): ViewName | undefined =>
  pathname.startsWith(basePath) ? viewAt(pathname.slice(basePath.length - 1))?.name : undefined;

/** The views whose paths a login proxy may use too, as in `/?code=…` or `/sign-in?next=…`. */
const viewsSharedWithLogins: readonly (ViewName | undefined)[] = ["home", "signIn"];
/** What other websites append to links. Such a visit must not follow a redirect to a new domain. */
const trackingParameter = /^(utm_\w+|\w+clid|igshid|mc_\w+|ref)$/;
const mayBelongToLogin = (url: URL): boolean =>
  viewsSharedWithLogins.includes(viewNameAt(url)) &&
  [...url.searchParams.keys()].some((name) => !trackingParameter.test(name));

/** Resolves with undefined if the request fails, or has no response in time. */
const inTime = (fetched: Promise<Response>, timeoutMs: number) =>
  new Promise<Response | undefined>((resolve) => {
    fetched.then(resolve, () => resolve(undefined));
    setTimeout(resolve, timeoutMs);
  });

// The first listener that responds wins, so this one must precede that of the precache.
self.addEventListener("fetch", (event) => {
  const { request } = event;
  if (request.mode !== "navigate" || request.method !== "GET") return;
  const url = new URL(request.url);
  if (url.pathname.replace(/\/$/, "") === `${basePath}lab`)
    event.respondWith(inTime(fetch(request), 15_000).then((lab) => lab ?? offlineLabPage(url)));
  else if (hasServer && mayBelongToLogin(url)) event.respondWith(serveLoginOrApp(request));
});

/** Lets a login proxy respond to a navigation. If none does in time, serves the cached app. */
async function serveLoginOrApp(request: Request): Promise<Response> {
  const fetched = fetch(request);
  const response = await inTime(fetched, 5000);
  if (response && findInterception(response) !== undefined) return response;
  return (await matchPrecache("index.html")) ?? fetched;
}

// Each build has its own cache, because even an unchanged file is stored with its build's headers.
setCacheNameDetails({ precache: `precache-${buildId}` });
precacheAndRoute(files, {
  // The query string never affects which file is served.
  ignoreURLParametersMatching: [/./],
  // Serve index.html for the app's routes. Other paths, such as `/metrics`, go to the server.
  urlManipulation: ({ url }) =>
    viewNameAt(url) === undefined ? [] : [new URL("index.html", location.href)],
});
cleanupOutdatedCaches();
showNotifications(self);

/**
 * Returns what to cache for a download, if anything. Whatever a proxy has added would outlive the
 * proxy's configuration, so the headers and the page's text come from the build. `fetch` has checked
 * the hash of all other files.
 */
async function toCacheable(path: string, response: Response): Promise<Response | undefined> {
  if (!response.ok) return undefined;
  const isPage = path.endsWith(".html");
  if (isPage && readBuildMarker(await response.text()) !== buildId) return undefined;
  return createBuiltResponse(path, isPage ? injectedPage : response.body, injectedPage);
}

/**
 * A download with an integrity check shows no progress, so it has a deadline instead of a watchdog.
 * The browser would otherwise hold back all further updates for minutes. The second attempt gets
 * longer, for a slow link.
 */
const deadline = (timeoutMs = 60_000): AbortSignal => AbortSignal.timeout(timeoutMs);

addPlugins([
  {
    requestWillFetch: async ({ request }) => new Request(request, { signal: deadline() }),
    cacheWillUpdate: ({ request, response }) =>
      toCacheable(new URL(request.url).pathname, response),
    // Called when a download fails, or fails its integrity check.
    async handlerDidError({ request, event }) {
      // Bypass the HTTP cache, which also replaces a bad response in it.
      const fresh = await fetch(request, { cache: "reload", signal: deadline(180_000) });
      // During an install, fail, so that the page retries the install. At other times, the file has
      // been evicted from the precache, so serve the server's version even if its hash differs.
      return event.type === "install" ? undefined : fresh;
    },
  },
]);

/**
 * Downloads the files that are missing from the precache. Browsers may evict cached files while
 * keeping the service worker.
 */
async function storeMissing(): Promise<void> {
  const cache = await caches.open(cacheNames.precache);
  for (const { url, integrity = "" } of files) {
    const key = getCacheKeyForURL(url) ?? url;
    if (await cache.match(key)) continue;
    const file = await fetch(url, { integrity, signal: deadline() }).catch(() => undefined);
    const cacheable = file && (await toCacheable(url, file));
    if (cacheable) await cache.put(key, cacheable);
  }
}

async function install(): Promise<void> {
  // The page retries a failed install, so an intentional rollback is only delayed.
  if ((await findHeldDownBuild()) === buildId)
    throw new Error("Install postponed: this build was replaced within the hold-down time.");
  await self.skipWaiting();
  // Repeat `skipWaiting`, as a workaround for Chromium: if a page requests a file while the old
  // service worker is stopping, Chromium restarts the old one and postpones the activation by
  // minutes.
  setInterval(() => self.registration.waiting && self.skipWaiting(), 5000);
}

async function activate(): Promise<void> {
  // Claiming the clients makes them reload, because pages listen for `controllerchange`.
  await self.clients.claim();
  await recordActivation(buildId);
}

self.addEventListener("install", (event) => event.waitUntil(install()));
self.addEventListener("activate", (event) => event.waitUntil(activate()));

function handleMessages(): void {
  /**
   * The ledger that the previous build's nara exported. It is held until a page of this build
   * collects it.
   */
  let memories: Blob | undefined;
  self.addEventListener("message", (event) => {
    const message = event.data as ToServiceWorker;
    if (message.type === "store-missing") event.waitUntil(storeMissing());
    if (message.type === "hold-memories") memories = message.memories;
    if (message.type === "collect-memories") {
      event.ports[0]?.postMessage(memories);
      memories = undefined;
    }
  });
}

handleMessages();
