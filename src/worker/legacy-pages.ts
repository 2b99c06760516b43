/**
 * The part of the service worker that moves legacy pages to the present build. A legacy page belongs to a
 * build that updated only on request. Such builds are still in browsers' caches, and have two faults:
 * - A page reloads after an activation only while it shows a running nara. Others stay as they are.
 * - A page removes the secret of a sign-in link from its address at once, so a reload loses it.
 */

/** Each legacy page holds a Web Lock with this prefix. Later pages use another one (connect.ts). */
const legacyLockPrefix = "page ";
/**
 * When to reload the remaining pages after the activation. Most reload by themselves before the first time,
 * which preserves their present address. The second time is for pages that were still loading.
 */
const reloadDelaysMs = [3000, 15_000];
/** Navigating to the same address would not load a document if the address has a fragment. */
const reloadParameter = "reload-legacy-page";

export function rescueLegacyPages(worker: ServiceWorkerGlobalScope): void {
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
