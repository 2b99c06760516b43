/** Decides which `--public-url` values are old domains, and tells pages. The handover itself runs in the browser. */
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

/** Names without a dot, and top-level domains that public DNS does not resolve. */
const privateName = /^[^.]+$|\.(local|lan|home|home\.arpa|internal|onion)$/;

/** Every public URL after the first is retired, unless it is an alias. Undefined if none is retired. */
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

/** Writes the change into the page, so that a first visit needs no request for it. */
export function withDomainChange(page: string, change: DomainChange | undefined): string {
  if (change === undefined) return page;
  const tag = `<meta name="${domainChangeMeta}" content="${escapeHtml(formatDomainChange(change))}" />`;
  return page.replace("</head>", () => `${tag}</head>`);
}

export function createDomainChangeRoutes(change: DomainChange | undefined): WebRoutes {
  const routes: WebRoutes = new Hono();
  // A nara that is still running at a retired origin must not restore the cookie that its handover has deleted.
  routes.put("/recovery/cookie/*", async ({ req, body }, next) =>
    change?.retired.includes(req.header("origin") ?? "") ? body(null, 204) : next(),
  );
  return routes.get(domainChangePath, ({ text }) =>
    text(change ? formatDomainChange(change) : "", 200, { "cache-control": "no-store" }),
  );
}

/** Users stay where they are if they might not reach the first URL, would lose HTTPS, or only differ by `www.`. */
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
