/** Connects a page to the host of its nara. */
import { after } from "../adapters/clock.ts";
import type { Language } from "../locales/languages.ts";
import { createHostLink, type HostLink } from "./host-link.ts";
import { choosePageLocks, openWorker } from "./open-worker.ts";
import { protocolVersion } from "./protocol.ts";

export type { HostTrouble } from "./host-link.ts";

export interface HostConnection extends Omit<HostLink, "leave"> {
  /**
   * Loads the page again, because the host has a newer protocol. Returns false if that was done
   * before and did not help. Then the page must tell the person.
   */
  reload(): boolean;
}

const reloadedAtProtocol = "nara: reloaded at protocol";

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
): HostConnection {
  const link = createHostLink({
    clock: { after },
    locks: choosePageLocks(),
    origin: location.origin,
    bringsNara,
    invitation,
    language,
    pageLock: `page ${[...crypto.getRandomValues(new Uint32Array(4))].join("-")}`,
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
    reload: () => {
      try {
        if (sessionStorage.getItem(reloadedAtProtocol) === String(protocolVersion)) return false;
        sessionStorage.setItem(reloadedAtProtocol, String(protocolVersion));
      } catch {
        // Without storage, the page could reload for ever.
        return false;
      }
      location.reload();
      return true;
    },
  };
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
