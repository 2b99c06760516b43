/**
 * The link with which the iframe of a website village opens the app for "Keep this nara":
 * `/keep?site=ORIGIN&host=NAME&key=KEY#CODE`.
 *
 * Anybody can write such a link. It is genuine if the browser names a village's iframe as its
 * referrer: a redirect keeps the original referrer, and a page that navigates the iframe is the
 * referrer itself. Changing only the fragment keeps the referrer too, but the app removes the query
 * together with the first code, and adding a query loads a new document.
 */

import { embedderOrigin, webOriginOf } from "../browser/embedder.ts";
import { linkWithSecret } from "./page-address.ts";

/** Where a kept nara comes from. */
export interface Website {
  /** An http(s) origin. Undefined if the website withholds it. */
  readonly origin: string | undefined;
  /** The name and the short key that the website claims for its host. */
  readonly host: string | undefined;
  readonly key: string | undefined;
}

/** Opens the app in a new window. Must be called during a click. */
export function openKeepLink(frame: Window, code: string): void {
  const { document, location } = frame;
  const own = new URLSearchParams(location.search);
  const url = new URL(linkWithSecret("keep", code));
  url.search = String(
    new URLSearchParams({
      site: embedderOrigin(frame) ?? "",
      host: own.get("host") ?? "",
      key: own.get("key") ?? "",
    }),
  );
  // Unlike `window.open`, a link can override the iframe's policy, which sends no referrer.
  const link = { href: url.href, target: "_blank", rel: "noopener", referrerPolicy: "same-origin" };
  Object.assign(document.createElement("a"), link).click();
}

/** Returns the query of the link that has opened a page, or undefined unless it is genuine. */
export function readGenuineQuery(address: string, referrer: string): string | undefined {
  if (!URL.canParse(referrer)) return undefined;
  const [page, from] = [new URL(address), new URL(referrer)];
  const isFromVillage = from.origin === page.origin && /^\/village\/[^/]+$/.test(from.pathname);
  return isFromVillage && page.searchParams.has("site") ? page.search : undefined;
}

export function websiteIn(query: string): Website {
  const fields = new URLSearchParams(query);
  return {
    origin: webOriginOf(fields.get("site") ?? ""),
    host: fields.get("host") || undefined,
    key: fields.get("key") || undefined,
  };
}
