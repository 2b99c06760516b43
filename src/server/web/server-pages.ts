/** Extends the relay's pages with link previews, and with the iframes that other websites embed. */

import { Hono, type HonoRequest, type MiddlewareHandler } from "hono";
import { secureHeaders } from "hono/secure-headers";
import { LRUCache } from "lru-cache";
import {
  type BuiltPage,
  commonHeaders,
  commonPolicy,
  createStaticPages,
  none,
  type StaticFile,
  self,
  toStaticFile,
} from "../../relay/web/static-pages.ts";
import type { View } from "../../shared/addresses.ts";
import { handleOembed, viewInPreview, withLinkPreview } from "./link-preview.ts";

/** Returns whether a path belongs to embedded naras, which any website may load. */
export const isForEmbeds = (path: string): boolean =>
  // The second check resolves `..`, so that a path such as `/embed/../settings` does not match.
  path.startsWith("/embed") && new URL(path, "http://localhost").pathname.startsWith("/embed");

/**
 * @param publicUrl the server's public origin. The default is the origin of each request
 * @param embedOn the origins that may embed a nara. An empty list allows all
 */
export function createServerPages(
  built: BuiltPage,
  publicUrl: string | undefined,
  embedOn: readonly string[],
): Hono {
  const headers = iframeHeaders(built, embedOn);
  const originOf = (request: HonoRequest): string => publicUrl ?? requestedOrigin(request);

  /** Caches the page of each view, because compressing it takes 0.2 ms. */
  const views = new LRUCache<string, StaticFile>({ max: 200 });
  const pageOf = (view: View, origin: string): StaticFile => {
    const key = JSON.stringify([viewInPreview(view), origin]);
    const page =
      views.get(key) ?? toStaticFile(Buffer.from(withLinkPreview(built.indexHtml, view, origin)));
    views.set(key, page);
    return page;
  };

  const pages = createStaticPages(built, {
    pageOf: (view, request) => pageOf(view, originOf(request)),
    headersAt(path) {
      if (isForEmbeds(path)) return headers.nara;
      return /^\/village\/[^/]+$/.test(path) ? headers.village : undefined;
    },
    filesByRoute: { "/embed/:name": "embed.html", "/village/:name": "village.html" },
  });
  return new Hono()
    .get("/oembed", ({ req }) => handleOembed(new URL(req.url).searchParams, originOf(req)))
    .route("/", pages);
}

/** Returns the origin that the browser has requested, even if a proxy has terminated TLS. */
function requestedOrigin(request: HonoRequest): string {
  const url = new URL(request.url);
  if (request.header("x-forwarded-proto") === "https") url.protocol = "https:";
  return url.origin;
}

/** Creates the security headers for the two iframes: a single nara, and a website's village. */
function iframeHeaders(
  { scriptSrc }: BuiltPage,
  embedOn: readonly string[],
): Readonly<Record<"nara" | "village", MiddlewareHandler>> {
  const popups = ["allow-popups", "allow-popups-to-escape-sandbox"];
  const iframe = {
    ...commonHeaders,
    crossOriginOpenerPolicy: false,
    crossOriginEmbedderPolicy: "require-corp",
    crossOriginResourcePolicy: "cross-origin",
  };
  // To allow all embedders, omit `frame-ancestors`: `*` would exclude `file:` pages.
  const iframePolicy = {
    ...commonPolicy,
    ...(embedOn.length > 0 && { frameAncestors: [self, ...embedOn] }),
  };
  return {
    // The sandbox gives the iframe an opaque origin, so it cannot access the app's storage.
    nara: secureHeaders({
      ...iframe,
      contentSecurityPolicy: {
        ...iframePolicy,
        defaultSrc: [none],
        connectSrc: [self],
        scriptSrc: [self],
        styleSrc: [self],
        sandbox: ["allow-scripts", ...popups],
      },
    }),
    // This iframe runs a nara for the website's visitor. That needs a worker and storage, so the
    // iframe must keep the server's origin.
    village: secureHeaders({
      ...iframe,
      contentSecurityPolicy: {
        ...iframePolicy,
        defaultSrc: [self],
        scriptSrc,
        sandbox: ["allow-scripts", "allow-same-origin", ...popups],
      },
    }),
  };
}
