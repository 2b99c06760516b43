/** Extends the relay's pages with link previews, and with the iframes that other websites embed. */

import { type Context, Hono, type HonoRequest, type MiddlewareHandler } from "hono";
import { secureHeaders } from "hono/secure-headers";
import { LRUCache } from "lru-cache";
import type { Clock } from "../../nara/base/ports.ts";
import type { Warn } from "../../relay/base/warn.ts";
import {
  type BuiltPage,
  createStaticPages,
  framedHeaders,
  type StaticFile,
  toStaticFile,
} from "../../relay/web/static-pages.ts";
import { retypedName, type View } from "../../shared/addresses.ts";
import { asShownName, type NamedNara, publicName } from "../../shared/display-name.ts";
import { ignoreStoreError } from "../store/failures.ts";
import { withBothSpellings } from "./domains.ts";
import { handleOembed, viewInPreview, withLinkPreview } from "./link-preview.ts";

/** Returns whether a path belongs to embedded naras, which any website may load. */
export const isForEmbeds = (path: string): boolean =>
  // The second check resolves `..`, so that a path such as `/embed/../settings` does not match.
  path.startsWith("/embed") && new URL(path, "http://localhost").pathname.startsWith("/embed");

const self = "'self'";
const none = "'none'";

interface ServerPagesDeps {
  readonly clock: Pick<Clock, "after">;
  readonly warn: Warn;
  /** The server's public origin. The default is the origin of each request. */
  readonly publicUrl: string | undefined;
  /** The origins that may embed a nara, with or without `www.`. An empty list allows all. */
  readonly embedOn: readonly string[];
  findNara(name: string): Promise<NamedNara | undefined>;
}

/** The page must load during an outage, so its preview waits only this long for a lookup. */
const lookUpTimeoutMs = 300;

export function createServerPages(
  built: BuiltPage,
  { clock, warn, publicUrl, embedOn, findNara }: ServerPagesDeps,
): Hono {
  const embedders = withBothSpellings(embedOn);
  const headers = iframeHeaders(built, embedders, publicUrl);
  const originOf = (request: HonoRequest): string => publicUrl ?? requestedOrigin(request);

  const findAsRetyped = async (name: string): Promise<NamedNara | undefined> =>
    (await findNara(name)) ??
    (retypedName(name) === name ? undefined : findNara(retypedName(name)));
  const findInTime = (name: string): Promise<NamedNara | undefined> =>
    new Promise((resolve, reject) => {
      const cancel = clock.after(lookUpTimeoutMs, () => resolve(undefined));
      findAsRetyped(name).catch(ignoreStoreError).then(resolve, reject).finally(cancel);
    });

  /** Caches the page of each view, because compressing it takes 0.2 ms. */
  const views = new LRUCache<string, StaticFile>({ max: 200 });
  const pageOf = async (typed: View, origin: string): Promise<StaticFile> => {
    const { name, subject } = viewInPreview(typed);
    const nara =
      subject === undefined ? undefined : ((await findInTime(subject)) ?? { name: subject });
    const view = { name, subject: nara?.name };
    const shownName = nara === undefined ? asShownName("") : publicName(nara);
    const key = JSON.stringify([view, shownName, origin]);
    const page =
      views.get(key) ??
      toStaticFile(Buffer.from(withLinkPreview(built.indexHtml, view, origin, shownName)));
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
    .on("GET", ["/embed/:name", "/village/:name"], ({ req }, next) => {
      const refused = findRefusedEmbedder(req, embedders);
      if (refused !== undefined)
        warn("web", `refused an embed on ${refused}. To allow it, add that origin to --embed-on`);
      return next();
    })
    .get("/oembed", ({ req }) =>
      handleOembed(new URL(req.url).searchParams, originOf(req), findInTime),
    )
    .route("/", pages);
}

/** Returns the origin that the browser has requested, even if a proxy has terminated TLS. */
function requestedOrigin(request: HonoRequest): string {
  const url = new URL(request.url);
  if (request.header("x-forwarded-proto") === "https") url.protocol = "https:";
  return url.origin;
}

/** The longest scheme, DNS name and port. Anybody can send a longer `Referer`. */
const maxOriginLength = 267;

/**
 * Returns the origin of the page that requests an iframe, if it may not embed it. The browser
 * enforces `frame-ancestors` without telling the server, so `Referer` is the only evidence. It serves
 * only the log, because a page can withhold it.
 */
function findRefusedEmbedder(
  request: HonoRequest,
  embedders: readonly string[],
): string | undefined {
  const referrer = request.header("referer") ?? "";
  // Browsers send `Sec-Fetch-Dest` only over HTTPS and to loopback addresses.
  const isForIframe = (request.header("sec-fetch-dest") ?? "iframe") === "iframe";
  if (embedders.length === 0 || !isForIframe || !URL.canParse(referrer)) return undefined;
  const { origin } = new URL(referrer);
  const isAllowed = origin === requestedOrigin(request) || embedders.includes(origin);
  return isAllowed ? undefined : origin.slice(0, maxOriginLength);
}

/** Creates the security headers for the two iframes: a single nara, and a website's village. */
function iframeHeaders(
  { scriptHash }: BuiltPage,
  embedders: readonly string[],
  publicUrl: string | undefined,
): Readonly<Record<"nara" | "village", MiddlewareHandler>> {
  const popups = ["allow-popups", "allow-popups-to-escape-sandbox"];
  // To allow all embedders, omit `frame-ancestors`: `*` would exclude `file:` pages.
  const iframePolicy = {
    baseUri: [none],
    formAction: [none],
    objectSrc: [none],
    ...(embedders.length > 0 && { frameAncestors: [self, ...embedders] }),
  };
  // In WebKit, `'self'` matches nothing if a `sandbox` attribute has made the origin opaque, so name
  // the server too. The public URL covers proxies that rewrite `Host`.
  const ownOrigins = [
    self,
    ({ req }: Context) => requestedOrigin(req),
    ...(publicUrl === undefined ? [] : [publicUrl]),
  ];
  return {
    // The sandbox gives the iframe an opaque origin, so it cannot access the app's storage.
    nara: secureHeaders({
      ...framedHeaders,
      contentSecurityPolicy: {
        ...iframePolicy,
        defaultSrc: [none],
        connectSrc: ownOrigins,
        scriptSrc: ownOrigins,
        styleSrc: ownOrigins,
        sandbox: ["allow-scripts", ...popups],
      },
    }),
    // This iframe runs a nara for the website's visitor. That needs a worker and storage, so the
    // iframe must keep the server's origin.
    village: secureHeaders({
      ...framedHeaders,
      contentSecurityPolicy: {
        ...iframePolicy,
        defaultSrc: [self],
        scriptSrc: [self, `'sha256-${scriptHash}'`],
        sandbox: ["allow-scripts", "allow-same-origin", ...popups],
      },
    }),
  };
}
