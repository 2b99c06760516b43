/**
 * The service worker. It precaches and serves the whole app, so that the app opens offline, and so
 * that the page and its worker always come from the same build (docs/explanation/browser.md).
 *
 * A new build activates as soon as it is cached. It does not wait for open pages to close, because
 * a broken or frozen page would block the update.
 */
import { cacheNames } from "workbox-core";
import {
  addPlugins,
  cleanupOutdatedCaches,
  getCacheKeyForURL,
  type PrecacheEntry,
  precacheAndRoute,
} from "workbox-precaching";
import { viewAt } from "../../shared/addresses.ts";
import { buildId } from "../../shared/build-id.ts";
import type { ToServiceWorker } from "../page/app-updates.ts";
import { showNotifications } from "./notifications.ts";
import { offlineLabPage } from "./offline-lab.ts";

declare const self: ServiceWorkerGlobalScope & {
  /** The URLs and hashes of all files of the app, injected at build time. */
  readonly __WB_MANIFEST: readonly PrecacheEntry[];
};

/** The app's base path. */
const basePath = new URL(".", location.href).pathname;

const files = [...self.__WB_MANIFEST];

precacheAndRoute(files, {
  // The query string never affects which file is served.
  ignoreURLParametersMatching: [/./],
  // Serve index.html for the app's routes. Other paths, such as `/metrics`, go to the server.
  urlManipulation: ({ url: { pathname } }) =>
    pathname.startsWith(basePath) && viewAt(pathname.slice(basePath.length - 1)) !== undefined
      ? [new URL("index.html", location.href)]
      : [],
});
cleanupOutdatedCaches();
showNotifications(self);

self.addEventListener("fetch", (event) => {
  const url = new URL(event.request.url);
  if (url.pathname.replace(/\/$/, "") === `${basePath}lab`)
    event.respondWith(fetch(event.request).catch(() => offlineLabPage(url)));
});

addPlugins([
  {
    // Called when a download fails, or fails its integrity check.
    async handlerDidError({ request, event }) {
      // Bypass the HTTP cache, which also replaces a bad response in it.
      const fresh = await fetch(request, { cache: "reload" });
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
    const file = await fetch(url, { integrity }).catch(() => undefined);
    if (file?.ok) await cache.put(key, file);
  }
}

/**
 * Hold-down time against flapping: a build that was just replaced cannot be reinstalled during this
 * period. In a rolling restart, the servers of a cluster offer two builds, and pages would
 * otherwise reload whenever they reach a server with the other build.
 */
const holdDownMs = 5 * 60_000;
/** The name of the cache that stores the `LastUpdate`, and the key of its only entry. */
const lastUpdateKey = "last-update";

/** The record of the last activation. Other builds read it, so fields may only be added. */
interface LastUpdate {
  readonly from: number | undefined;
  readonly to: number;
  readonly atMs: number;
}

const readLastUpdate = async (): Promise<LastUpdate | undefined> =>
  (await caches.match(lastUpdateKey, { cacheName: lastUpdateKey }))?.json();

async function install(): Promise<void> {
  const last = await readLastUpdate();
  // The page retries a failed install, so an intentional rollback is only delayed.
  if (last?.from === buildId && Math.abs(Date.now() - last.atMs) < holdDownMs)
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
  const from = (await readLastUpdate())?.to;
  if (from === buildId) return;
  const update: LastUpdate = { from, to: buildId, atMs: Date.now() };
  await (await caches.open(lastUpdateKey)).put(lastUpdateKey, new Response(JSON.stringify(update)));
}

self.addEventListener("install", (event) => event.waitUntil(install()));
self.addEventListener("activate", (event) => event.waitUntil(activate()));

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
