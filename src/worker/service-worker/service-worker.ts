/**
 * Stores the whole app and serves it, so that it opens without a connection, and page and worker
 * always have the same version (docs/explanation/updates.md). A new build replaces the present one as soon
 * as it is stored. It does not wait for open pages, because a broken or frozen one would block the update.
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
import { buildId } from "../messaging/messages.ts";
import type { ToServiceWorker } from "../page/app-updates.ts";
import { showNotifications } from "./notifications.ts";

declare const self: ServiceWorkerGlobalScope & {
  /** The names and hashes of all files of the app. The build writes them here. */
  readonly __WB_MANIFEST: readonly PrecacheEntry[];
};

/** The folder of the app. */
const folder = new URL(".", location.href).pathname;

const files = [...self.__WB_MANIFEST];

// Before the precache, because the first listener that responds to a request wins.
rescueLegacyPages(self);
precacheAndRoute(files, {
  // The page is the same whatever its address says after the `?`.
  ignoreURLParametersMatching: [/./],
  // Other paths without a file, such as `/metrics`, belong to the server.
  urlManipulation: ({ url: { pathname } }) =>
    pathname.startsWith(folder) && viewAt(pathname.slice(folder.length - 1)) !== undefined
      ? [new URL("index.html", location.href)]
      : [],
});
cleanupOutdatedCaches();
showNotifications(self);

addPlugins([
  {
    // A download has failed, or its hash is wrong.
    async handlerDidError({ request, event }) {
      // This replaces a wrong answer in the browser's cache.
      const fresh = await fetch(request, { cache: "reload" });
      // An install fails, and the page repeats it. A page whose stored files were deleted gets those of the
      // server, which may be newer or have a link preview.
      return event.type === "install" ? undefined : fresh;
    },
  },
]);

/** Browsers may delete stored files and keep the service worker. */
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
 * Hold-down time: the build that was just replaced cannot return sooner. During a rolling restart, the
 * servers of a cluster offer two builds, and pages would reload each time they reach the other one.
 */
const holdDownMs = 5 * 60_000;
/** The name of a cache, and of its only entry. */
const lastUpdateKey = "last-update";

/** Other builds read it, so only add to it. */
interface LastUpdate {
  readonly from: number | undefined;
  readonly to: number;
  readonly atMs: number;
}

const readLastUpdate = async (): Promise<LastUpdate | undefined> =>
  (await caches.match(lastUpdateKey, { cacheName: lastUpdateKey }))?.json();

async function install(): Promise<void> {
  const last = await readLastUpdate();
  // The page retries a failed install, so a rollback is only delayed.
  if (last?.from === buildId && Math.abs(Date.now() - last.atMs) < holdDownMs)
    throw new Error("This build was replaced a moment ago.");
  await self.skipWaiting();
  // If a page requests a file while the previous service worker stops, Chromium restarts that one and
  // postpones the activation by minutes. So ask again.
  setInterval(() => self.registration.waiting && self.skipWaiting(), 5000);
}

async function activate(): Promise<void> {
  // Pages reload when their controller changes.
  await self.clients.claim();
  const from = (await readLastUpdate())?.to;
  if (from === buildId) return;
  const update: LastUpdate = { from, to: buildId, atMs: Date.now() };
  await (await caches.open(lastUpdateKey)).put(lastUpdateKey, new Response(JSON.stringify(update)));
}

self.addEventListener("install", (event) => event.waitUntil(install()));
self.addEventListener("activate", (event) => event.waitUntil(activate()));

/** What the nara of the previous build remembered, until a page of this build collects it. */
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

/** Each legacy page holds a Web Lock with this prefix. Later pages use another one (connect.ts). */
const legacyLockPrefix = "page ";
/**
 * When to reload the remaining pages after the activation. Most reload by themselves before the first time,
 * which preserves their present address. The second time is for pages that were still loading.
 */
const reloadDelaysMs = [3000, 15_000];
/** Navigating to the same address would not load a document if the address has a fragment. */
const reloadParameter = "reload-legacy-page";

/**
 * Moves legacy pages to the present build. A legacy page belongs to a
 * build that updated only on request. Such builds are still in browsers' caches, and have two faults:
 * - A page reloads after an activation only while it shows a running nara. Others stay as they are.
 * - A page removes the secret of a sign-in link from its address at once, so a reload loses it.
 */
function rescueLegacyPages(worker: ServiceWorkerGlobalScope): void {
  /** The addresses at which the legacy pages were opened, until they are restored. */
  const openedAt = new Set<string>();
  /** The pages that this service worker has served. */
  const currentPageIds = new Set<string>();

  const findLegacyPages = async (): Promise<readonly WindowClient[]> => {
    // Chromium does not tell which client holds a lock.
    const { held = [] } = (await worker.navigator.locks?.query()) ?? {};
    if (!held.some(({ name }) => name?.startsWith(legacyLockPrefix))) return [];
    const pages = await worker.clients.matchAll({ type: "window", includeUncontrolled: true });
    return pages.filter(({ id }) => !currentPageIds.has(id));
  };

  const reloadRemainingPages = async (): Promise<void> => {
    for (const page of await findLegacyPages()) {
      const url = new URL(page.url);
      url.searchParams.set(reloadParameter, "");
      // The user may cancel it to save a draft.
      page.navigate(url).catch(() => {});
    }
  };

  worker.addEventListener("activate", (event) => {
    // The activation must not wait for these, because pages reload by themselves only after it.
    for (const delayMs of reloadDelaysMs) setTimeout(reloadRemainingPages, delayMs);
    // `url` is the address at which a page was loaded, whatever it has done to its history since.
    event.waitUntil(findLegacyPages().then((pages) => pages.map(({ url }) => openedAt.add(url))));
  });

  worker.addEventListener("fetch", (event) => {
    if (event.request.mode !== "navigate") return;
    currentPageIds.add(event.resultingClientId);
    const url = new URL(event.request.url);
    const withFragment = [...openedAt].find((opened) => opened.startsWith(`${url}#`));
    if (withFragment !== undefined) openedAt.delete(withFragment);
    else if (url.searchParams.has(reloadParameter)) url.searchParams.delete(reloadParameter);
    else return;
    event.respondWith(Response.redirect(withFragment ?? url));
  });
}
