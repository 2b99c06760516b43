/**
 * Supports moving a server to a new domain. Determines which `--public-url` values are retired
 * domains, and announces them to the pages. A page on a retired domain then transfers the user's
 * nara to the new domain. This transfer is called the handover.
 */
import { isIP } from "node:net";
import { Hono } from "hono";
import { escapeHtml } from "../../shared/escape-html.ts";
import {
  type DomainChange,
  domainChangeMeta,
  domainChangePath,
  formatDomainChange,
} from "../../shared/server-contract.ts";
import { hostOfUrl, isInRanges, isPublic, loopbackRanges } from "../base/network-address.ts";
import type { Options } from "../options/options.ts";
import type { WebRoutes } from "./web-routes.ts";

/** Matches single-label names, and top-level domains that public DNS does not resolve. */
const privateName = /^[^.]+$|\.(local|lan|home|home\.arpa|internal|onion)$/;

/**
 * Returns the current and the retired origins, or undefined if none is retired. Every public URL
 * after the first is retired, unless it is an alias.
 */
export function findDomainChange({
  publicUrl: [current, ...others],
  origin: allowedOrigins,
}: Pick<Options, "publicUrl" | "origin">): DomainChange | undefined {
  if (current === undefined) return undefined;
  const retired = others.filter(
    (url) => url !== current && !allowedOrigins.includes(url) && !isAlias(url, current),
  );
  return retired.length === 0 ? undefined : { current, retired };
}

/** Inlines the domain change as a meta tag, which saves a request on the first visit. */
export function withDomainChange(page: string, change: DomainChange | undefined): string {
  if (change === undefined) return page;
  const tag = `<meta name="${domainChangeMeta}" content="${escapeHtml(formatDomainChange(change))}" />`;
  return page.replace("</head>", () => `${tag}</head>`);
}

export function createDomainChangeRoutes(change: DomainChange | undefined): WebRoutes {
  const routes: WebRoutes = new Hono();
  // The handover deletes the cookie with which a retired origin could recover the nara. Ignore
  // writes to that cookie, so that a tab that is still open cannot set it again.
  routes.put("/recovery/cookie/*", async ({ req, body }, next) =>
    change?.retired.includes(req.header("origin") ?? "") ? body(null, 204) : next(),
  );
  return routes.get(domainChangePath, ({ text }) =>
    text(change ? formatDomainChange(change) : "", 200, { "cache-control": "no-store" }),
  );
}

/**
 * Returns whether `url` is an alias of `current`. The users of an alias are not moved. A URL is an
 * alias in any of these cases:
 * - Its users might be unable to reach `current`.
 * - Its users would lose HTTPS.
 * - The two URLs differ only by `www.`.
 */
function isAlias(url: string, current: string): boolean {
  const [from, to] = [new URL(url), new URL(current)];
  const withoutWww = (origin: string): string => origin.replace("//www.", "//");
  return (
    scopeOf(from) === "private" ||
    scopeOf(from) !== scopeOf(to) ||
    (from.protocol === "https:" && to.protocol === "http:") ||
    withoutWww(url) === withoutWww(current)
  );
}

function scopeOf(url: URL): "loopback" | "private" | "public" {
  const host = hostOfUrl(url);
  if (/(^|\.)localhost$/.test(host) || isInRanges(host, loopbackRanges)) return "loopback";
  return (isIP(host) === 0 ? !privateName.test(host) : isPublic(host)) ? "public" : "private";
}
