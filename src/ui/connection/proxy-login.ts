/**
 * The round trip through a login proxy. Only the user starts it, so it cannot loop.
 *
 * The page's URL waits in session storage, because its fragment may be an invitation or a recovery
 * key. A login form would drop the fragment, and a redirect would reveal it to the login's site.
 * On a first visit, the form comes before this code, so the user may have to open the link again.
 */
import { reconnectPath } from "../../shared/proxies.ts";
import { createSessionStorage } from "../browser/page-storage.ts";
import { homeHref } from "../navigation/page-address.ts";

const storageKey = "url-before-login";

export function leaveForLogin(): void {
  createSessionStorage().write(storageKey, location.href);
  // The Back button may revive this page, but only a new one returns to the stored URL.
  addEventListener("pageshow", () => location.reload());
  location.assign(homeHref + reconnectPath);
}

/** Returns the URL that the user left, if this page is the return from a login. */
export function takeUrlBeforeLogin(): string | undefined {
  const session = createSessionStorage();
  const url = session.read(storageKey);
  session.write(storageKey, undefined);
  return location.pathname === homeHref ? url : undefined;
}
