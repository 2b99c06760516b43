/** Connects a page to the host of its nara. */
import { after } from "../adapters/clock.ts";
import type { Language } from "../locales/languages.ts";
import { reloadForUpdate } from "./app-updates.ts";
import { createHostLink, type HostLink } from "./host-link.ts";
import { choosePageLocks, openWorker } from "./open-worker.ts";

export type { HostTrouble } from "./host-link.ts";

/** If a reload has not brought the current build, the next one follows after this time. */
const reloadIntervalMs = 15_000;

/**
 * The first `hello()` opens the worker. After that, the host learns when this page closes or returns.
 *
 * @param workerName whose nara it is (worker-names.ts).
 * @param bringsNara the person may bring a nara from another device. So the host creates none.
 * @param language in which the nara makes its texts.
 * @param invitation the code in the address of the page, if it has one.
 */
export function connectToHost(
  workerName: string,
  bringsNara: boolean,
  language: Language,
  invitation?: string,
): Omit<HostLink, "leave"> {
  const link = createHostLink({
    clock: { after },
    locks: choosePageLocks(),
    origin: location.origin,
    loadedAtMs: Date.now(),
    reload: reloadOutdatedPage,
    bringsNara,
    invitation,
    language,
    // The prefix tells this page from a legacy one (legacy-pages.ts).
    pageLock: `tab ${[...crypto.getRandomValues(new Uint32Array(4))].join("-")}`,
    // Timers of hidden pages are slow, so these cannot tell whether a worker is silent.
    openWorker: (isLastSilent, mayHang) =>
      openWorker(workerName, isLastSilent && document.visibilityState === "visible", mayHang),
  });

  window.addEventListener("pagehide", () => link.leave());
  window.addEventListener("pageshow", ({ persisted }) => {
    if (persisted) link.hello();
  });
  // Browsers may end or restart a worker while its pages are hidden (WebKit bug 318873).
  document.addEventListener("visibilitychange", () => {
    if (document.visibilityState === "visible") link.hello();
  });

  return {
    post: (message) => {
      link.post(message);
      if (message.type === "command" && message.name !== "setFocused") askForPersistentStorage();
    },
    onMessage: link.onMessage,
    onTrouble: link.onTrouble,
    hello: link.hello,
  };
}

function reloadOutdatedPage(): void {
  const [navigation] = performance.getEntriesByType("navigation") as PerformanceNavigationTiming[];
  const delayMs = navigation?.type === "reload" ? reloadIntervalMs - performance.now() : 0;
  setTimeout(reloadForUpdate, delayMs);
}

/**
 * Asks the browser not to delete the soul when storage runs short. Some browsers ask the person, so
 * this happens only after the person has used the page. The page itself sends commands before that.
 */
function askForPersistentStorage(): void {
  if (!navigator.userActivation?.hasBeenActive) return;
  navigator.storage?.persist?.().catch(() => {
    // Without it, the browser may delete the soul. The person can still export it.
  });
}
