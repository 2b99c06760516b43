/**
 * Serves the built page from memory. All files are read once at the start. So no request becomes a
 * path on disk, and a new build never mixes two versions. Every view of the page has an address, at
 * which the server answers with `index.html`.
 */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync } from "node:fs";
import { extname, join } from "node:path";
import { gzipSync } from "node:zlib";
import { Hono, type HonoRequest } from "hono";
import { rememberResults } from "../../nara/base/bounded-map.ts";
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { type View, viewAt } from "../../shared/addresses.ts";
import { inPieces } from "./in-pieces.ts";
import { viewInPreview, withLinkPreview } from "./link-preview.ts";
import { answerOembed } from "./oembed.ts";

const contentTypes: Readonly<Record<string, string>> = {
  ".css": "text/css; charset=utf-8",
  ".html": "text/html; charset=utf-8",
  ".ico": "image/x-icon",
  ".js": "text/javascript; charset=utf-8",
  ".json": "application/json",
  ".map": "application/json",
  ".png": "image/png",
  ".svg": "image/svg+xml",
  ".txt": "text/plain; charset=utf-8",
  ".webmanifest": "application/manifest+json",
  ".webp": "image/webp",
  ".woff2": "font/woff2",
};

/**
 * The page may only run its own scripts and workers. It may connect to any broker over ws or wss,
 * because people can choose one. `style-src-attr` only allows inline styles on elements, which the
 * views need for the colours of an aura.
 */
const contentSecurityPolicy = [
  "default-src 'self'",
  "connect-src 'self' ws: wss:",
  "img-src 'self' data:",
  "style-src 'self'",
  "style-src-attr 'unsafe-inline'",
  "worker-src 'self'",
  "object-src 'none'",
  "base-uri 'none'",
  "form-action 'none'",
  "frame-ancestors 'none'",
].join("; ");

const headersForAll: Readonly<Record<string, string>> = {
  "content-security-policy": contentSecurityPolicy,
  "x-content-type-options": "nosniff",
  "referrer-policy": "no-referrer",
  "cross-origin-opener-policy": "same-origin",
  "cross-origin-resource-policy": "same-origin",
  // The camera reads the code of a nara that moves to this device.
  "permissions-policy": "camera=(self), geolocation=(), microphone=()",
};

/** The paths for embedded naras. Pages of all other websites may load them. */
export const isForEmbeds = (path: string): boolean =>
  // The second check resolves `..`, as the routes do.
  path.startsWith("/embed") && new URL(path, "http://localhost").pathname.startsWith("/embed");
const isFrameOfNara = (path: string): boolean => /^\/embed\/[^/]+$/.test(path);
const isFrameOfVillage = (path: string): boolean => /^\/village\/[^/]+$/.test(path);

/**
 * The sandbox gives the frame no origin, so it cannot reach what the visitor has stored here
 * (docs/explanation/embedding.md).
 */
const policyOfNara = [
  "default-src 'none'",
  "connect-src 'self'",
  "script-src 'self'",
  "style-src 'self'",
  "sandbox allow-scripts allow-popups allow-popups-to-escape-sandbox",
];

/** A guest needs a worker and storage, and so the origin of the server. */
const policyOfVillage = [
  "default-src 'self'",
  "object-src 'none'",
  "sandbox allow-scripts allow-same-origin allow-popups allow-popups-to-escape-sandbox",
];

/** @param embedOn origins of websites that may show the frame; an empty list means all */
function headersForFrame(
  policyOfFrame: readonly string[],
  embedOn: readonly string[],
): Readonly<Record<string, string>> {
  const policy = [
    ...policyOfFrame,
    "base-uri 'none'",
    "form-action 'none'",
    // `*` would refuse pages that were opened from a file.
    ...(embedOn.length === 0 ? [] : [`frame-ancestors 'self' ${embedOn.join(" ")}`]),
  ];
  return {
    "content-security-policy": policy.join("; "),
    "x-content-type-options": "nosniff",
    "referrer-policy": "no-referrer",
    "cross-origin-embedder-policy": "require-corp",
    "cross-origin-resource-policy": "cross-origin",
  };
}

/** Files whose names contain a hash of their content. */
const hashedName = /^\/assets\/[^/]+-[A-Za-z0-9_-]{8,}\.[a-z0-9]+$/;
const forever = "public, max-age=31536000, immutable";
const revalidate = "no-cache";
/** Views whose finished pages are kept, because compressing one takes 0.2 ms. Each has 13 KB. */
const maxKeptViews = 200;
/** Smaller answers fit into one network packet anyway. */
const minGzipBytes = 1024;
/** A file is compressed only once, so the slowest level costs little. */
export const gzipLevel = 9;

interface StoredPage {
  readonly plain: Uint8Array<ArrayBuffer>;
  readonly gzipped: Uint8Array<ArrayBuffer> | undefined;
  readonly headers: Readonly<Record<string, string>>;
  readonly etag: string;
}

/**
 * Refuses a folder without an `index.html`.
 *
 * @param publicUrl origin under which browsers reach the server. Without it, that of each request
 *   is used.
 * @param embedOn origins of websites that may embed a nara. An empty list means all.
 */
export function createStaticPages(
  folder: string,
  publicUrl?: string,
  embedOn: readonly string[] = [],
): Outcome<Hono> {
  const pages = readPages(folder);
  const index = pages?.get("/index.html");
  if (pages === undefined || index === undefined)
    return refuse(`the page is not built: ${folder} has no index.html`);
  const indexText = new TextDecoder().decode(index.plain);
  const pageOfView = rememberResults(maxKeptViews, (view: View, origin: string) =>
    storePage("/index.html", new TextEncoder().encode(withLinkPreview(indexText, view, origin))),
  );

  const headersOfNara = headersForFrame(policyOfNara, embedOn);
  const headersOfVillage = allowScriptIn(indexText, headersForFrame(policyOfVillage, embedOn));
  const headersOfPage = allowScriptIn(indexText, headersForAll);
  const headersFor = (path: string): Readonly<Record<string, string>> =>
    isForEmbeds(path) ? headersOfNara : isFrameOfVillage(path) ? headersOfVillage : headersOfPage;

  const app = new Hono();
  app.get("/oembed", ({ req }) => {
    return answerOembed(new URL(req.url).searchParams, publicUrl ?? originOf(req));
  });
  app.on(["GET", "HEAD"], "*", ({ req }) => {
    const { pathname } = new URL(req.url);
    const view = viewAt(pathname);
    const page = view
      ? pageOfView(viewInPreview(view), publicUrl ?? originOf(req))
      : pages.get(fileAt(pathname));
    if (page === undefined) return missingPage();
    const common = {
      ...headersFor(pathname),
      ...page.headers,
    };
    if (req.header("if-none-match") === page.etag) {
      return new Response(null, { status: 304, headers: common });
    }
    const wantsPacked = /\bgzip\b/.test(req.header("accept-encoding") ?? "");
    const body = wantsPacked && page.gzipped !== undefined ? page.gzipped : page.plain;
    const headers = body === page.plain ? {} : { "content-encoding": "gzip" };
    return new Response(req.method === "HEAD" ? null : inPieces(body), {
      headers: { ...common, ...headers, "content-length": String(body.length) },
    });
  });
  app.all("*", () => errorPage(405, "Pages can only be read.\n", { allow: "GET, HEAD" }));
  app.onError(() => errorPage(500, "The server has an internal error.\n"));
  return accept(app);
}

/** Allows the one script that the build writes into the page and the village (src/ui/app/guard-files.ts). */
function allowScriptIn(
  html: string,
  headers: Readonly<Record<string, string>>,
): Readonly<Record<string, string>> {
  const script = /<script>(.*?)<\/script>/s.exec(html)?.[1];
  if (script === undefined) return headers;
  const hash = createHash("sha256").update(script).digest("base64");
  const policy = `${headers["content-security-policy"]}; script-src 'self' 'sha256-${hash}'`;
  return { ...headers, "content-security-policy": policy };
}

/** The origin that the browser has called, also if a proxy has ended its HTTPS. */
function originOf(request: HonoRequest): string {
  const url = new URL(request.url);
  if (request.header("x-forwarded-proto") === "https") url.protocol = "https:";
  return url.origin;
}

const fileAt = (path: string): string => {
  if (isFrameOfNara(path)) return "/embed.html";
  return isFrameOfVillage(path) ? "/village.html" : path;
};

/** An installed app shows no address bar, so the page has a link. */
function missingPage(): Response {
  const html = `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width">
<title>Not found</title><p>This page does not exist.</p><p><a href="/">Open your nara</a></p></html>\n`;
  return errorPage(404, html, { "content-type": "text/html; charset=utf-8" });
}

function errorPage(status: number, text: string, headers: Record<string, string> = {}): Response {
  return new Response(text, {
    status,
    headers: {
      ...headersForAll,
      "content-type": "text/plain; charset=utf-8",
      "cache-control": revalidate,
      ...headers,
    },
  });
}

function readPages(folder: string): ReadonlyMap<string, StoredPage> | undefined {
  const pages = new Map<string, StoredPage>();
  const walk = (below: string): void => {
    for (const entry of readdirSync(join(folder, below), { withFileTypes: true })) {
      if (entry.name.startsWith(".")) continue;
      const path = `${below}/${entry.name}`;
      if (entry.isDirectory()) walk(path);
      if (!entry.isFile()) continue;
      pages.set(encodeURI(path), storePage(path, new Uint8Array(readFileSync(join(folder, path)))));
    }
  };
  try {
    walk("");
  } catch {
    return undefined;
  }
  return pages;
}

function storePage(path: string, plain: Uint8Array<ArrayBuffer>): StoredPage {
  const type = contentTypes[extname(path)] ?? "application/octet-stream";
  const isText = /^(text\/|application\/(json|manifest)|image\/svg)/.test(type);
  const packed =
    isText && plain.length > minGzipBytes
      ? new Uint8Array(gzipSync(plain, { level: gzipLevel }))
      : undefined;
  const etag = `W/"${createHash("sha256").update(plain).digest("base64url").slice(0, 22)}"`;
  return {
    plain,
    gzipped: packed,
    etag,
    headers: {
      "content-type": type,
      "cache-control": hashedName.test(path) ? forever : revalidate,
      etag,
      ...(packed === undefined ? {} : { vary: "accept-encoding" }),
      // Frames on other websites have this policy, and may only start workers that have it, too.
      ...(extname(path) === ".js" && { "cross-origin-embedder-policy": "require-corp" }),
    },
  };
}
