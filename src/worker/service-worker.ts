/**
 * Stores the whole app and serves it, so that it opens without a connection, and page and worker
 * always have the same version (docs/explanation/phone-app.md).
 */
import { cacheNames } from "workbox-core";
import {
  addPlugins,
  cleanupOutdatedCaches,
  getCacheKeyForURL,
  type PrecacheEntry,
  precacheAndRoute,
} from "workbox-precaching";
import { viewAt } from "../shared/addresses.ts";
import type { ToServiceWorker } from "./app-updates.ts";
import { showNotifications } from "./show-notifications.ts";

declare const self: ServiceWorkerGlobalScope & {
  /** The names and hashes of all files of the app. The build writes them here. */
  readonly __WB_MANIFEST: readonly PrecacheEntry[];
};

/** The folder of the app. */
const folder = new URL(".", location.href).pathname;

const files = [...self.__WB_MANIFEST];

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

// Takes control of pages that are already open, so that a new version waits for them.
self.addEventListener("activate", (event) => event.waitUntil(self.clients.claim()));

/** What the nara of the last version remembered, until a page of this version collects it. */
let memories: Blob | undefined;

self.addEventListener("message", (event) => {
  const message = event.data as ToServiceWorker;
  if (message.type === "store-missing") return event.waitUntil(storeMissing());
  if (message.type === "take-over") return event.waitUntil(takeOver(message));
  event.ports[0]?.postMessage(memories);
  memories = undefined;
});

async function takeOver({
  memories: given,
  onlyIfAlone,
}: Extract<ToServiceWorker, { type: "take-over" }>): Promise<void> {
  const pages = await self.clients.matchAll({ type: "window", includeUncontrolled: true });
  if (onlyIfAlone && pages.length > 1) return;
  memories = given;
  await self.skipWaiting();
}
