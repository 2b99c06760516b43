/**
 * Serves the built single-page app from memory. All files are read once at startup, so request
 * paths never reach the file system, and rebuilding while the server runs cannot mix two versions.
 * The URL of every view (a screen of the app) is served with `index.html`.
 */

import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { brotliDecompressSync, gzipSync } from "node:zlib";
import { type Context, Hono, type HonoRequest, type MiddlewareHandler } from "hono";
import { etag, RETAINED_304_HEADERS } from "hono/etag";
import { secureHeaders } from "hono/secure-headers";
import { serveStatic } from "hono/serve-static";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { type View, viewAt } from "../../shared/addresses.ts";
import {
  appHeaders,
  embedderPolicy,
  headersOfFile,
  inlineScriptOf,
} from "../../shared/app-headers.ts";
import { labPolicy } from "../../shared/lab-policy.ts";
import { streamInChunks } from "./web-routes.ts";

export interface BuiltPage {
  readonly indexHtml: string;
  /** The SHA-256 hash of the inline script, in base64, for the Content-Security-Policy. */
  readonly scriptHash: string;
  /** The ETag of each file, by its name. */
  readonly etags: Readonly<Record<string, string>>;
  fileNamed(name: string): StaticFile | undefined;
}

/** Lets a server add link previews and embeddable pages. */
export interface StaticPageHooks {
  /** Returns the variant of `index.html` for a view. */
  pageOf(view: View, request: HonoRequest): Promise<StaticFile>;
  /** Returns the security headers for a path, or undefined for those of the app. */
  headersAt(path: string): MiddlewareHandler | undefined;
  readonly filesByRoute: Readonly<Record<string, string>>;
}

export interface StaticFile {
  readonly plain: Uint8Array<ArrayBuffer>;
  /**
   * Compresses on the first call, because most clients take Brotli. Returns undefined if that does
   * not reduce the size enough.
   */
  gzipped(): Uint8Array<ArrayBuffer> | undefined;
  /** Precompressed by the build (scripts/loading-plugins.ts). */
  readonly brotli?: Uint8Array<ArrayBuffer> | undefined;
  readonly etag: string;
}

/** The build puts the web app in a folder next to that of the Node modules. */
export const builtPageFolder = join(dirname(fileURLToPath(import.meta.url)), "..", "page");

/** Matches files with a content hash in their name, which can be cached forever. */
export const hashedName = /^(lab\/)?assets\/[^/]+-[A-Za-z0-9_-]{8,}\.[a-z0-9]+$/;

/** A file of this size fits in one packet, so compressing it saves nothing. */
const onePacketBytes = 1024;

/** Loads the files in `folder`. Returns an error if there is no `index.html`. */
export function loadBuiltPage(folder: string): Result<BuiltPage> {
  const indexFile = join(folder, "index.html");
  if (!existsSync(indexFile)) return err(`the page is not built: ${folder} has no index.html`);
  const indexHtml = readFileSync(indexFile, "utf8");
  const files = new Map(readFiles(folder));
  const scriptHash = createHash("sha256").update(inlineScriptOf(indexHtml)).digest("base64");
  const etags = Object.fromEntries([...files].map(([name, file]) => [name, file.etag]));
  return ok({ indexHtml, scriptHash, etags, fileNamed: (name) => files.get(name) });
}

export function createStaticPages(built: BuiltPage, hooks?: StaticPageHooks): Hono {
  const headers = pageHeaders(built);
  const app = new Hono();
  const headersAt = (path: string) =>
    /^\/lab(\/|$)/.test(path) ? labHeaders : (hooks?.headersAt(path) ?? headers);
  app.use((context, next) => headersAt(rawPathOf(context))(context, next));
  app.use(etag({ retainedHeaders: [...RETAINED_304_HEADERS, embedderPolicy.name] }));
  app.get("*", async (context, next) => {
    const view = viewAt(rawPathOf(context));
    if (view === undefined) return next();
    const page = await hooks?.pageOf(view, context.req);
    const find = (name: string) => page ?? built.fileNamed(name);
    return serve(find, "index.html")(context, next);
  });
  // The lab's URLs are relative, so it needs the slash. Browsers carry the fragment over.
  app.get("/lab", ({ req, redirect }) => redirect(`/lab/${new URL(req.url).search}`));
  app.get("/lab/", serve(built.fileNamed, "lab/index.html"));
  for (const [route, file] of Object.entries(hooks?.filesByRoute ?? {}))
    app.get(route, serve(built.fileNamed, file));
  app.get("*", serve(built.fileNamed), missingPage);
  return app.all("*", () => errorPage(405, "Method not allowed\n", { allow: "GET, HEAD" }));
}

/**
 * Creates a handler that serves a file.
 * @param path the file to serve. The default is the request's path
 */
const serve = (find: (name: string) => StaticFile | undefined, path?: string) =>
  serveStatic({
    ...(path !== undefined && { path }),
    precompressed: true,
    // Hono requests the plain file first, and then each compressed variant that the client accepts.
    async getContent(requested, { header }) {
      const [, name = "", extension] = /^(.*?)(\.(?:gz|br|zst))?$/s.exec(requested) ?? [];
      const file = find(name);
      const bytes =
        extension === ".gz"
          ? file?.gzipped()
          : { "": file?.plain, ".br": file?.brotli }[extension ?? ""];
      if (file === undefined || !bytes) return null;
      header("etag", file.etag);
      header("content-length", String(bytes.length));
      const caching = hashedName.test(name) ? "public, max-age=31536000, immutable" : "no-cache";
      // A script that a CDN has minified would fail the service worker's integrity check.
      header("cache-control", `${caching}, no-transform`);
      // Set `Vary` only for the plain file, because Hono adds it to compressed responses itself.
      const varies = extension === undefined && (file.brotli ?? file.gzipped()) !== undefined;
      header("vary", varies ? "Accept-Encoding" : undefined);
      if (name.endsWith(".js")) header(embedderPolicy.name, embedderPolicy.value);
      return streamInChunks(bytes);
    },
  });

/** Returns the request's path without decoding percent escapes. */
const rawPathOf = ({ req }: Context): string => new URL(req.url).pathname;

/** Returns the 404 page. It has a link home, because an installed app has no address bar. */
function missingPage(): Response {
  const html = `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width">
<title>Not found</title><p>There's nothing here.</p><p><a href="/">Open your nara</a></p></html>\n`;
  return errorPage(404, html, { "content-type": "text/html; charset=utf-8" });
}

export const errorPage = (status: number, text: string, headers: object = {}): Response =>
  new Response(text, {
    status,
    headers: {
      "content-type": "text/plain; charset=utf-8",
      "cache-control": "no-cache",
      ...headers,
    },
  });

/**
 * Reads all files below `folder`, except hidden ones, and yields them with their relative paths.
 */
function* readFiles(folder: string, start = ""): Iterable<[string, StaticFile]> {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const [path, name] = [join(folder, entry.name), start + entry.name];
    if (entry.name.startsWith(".") || entry.name.endsWith(".br")) continue;
    if (entry.isDirectory()) yield* readFiles(path, `${name}/`);
    if (!entry.isFile()) continue;
    const file = toStaticFile(readFileSync(path));
    yield [name, { ...file, brotli: readBrotliCopy(path, file.plain) }];
  }
}

/** Returns the precompressed `.br` copy of a file, or undefined if it is missing or out of date. */
function readBrotliCopy(path: string, plain: Uint8Array): StaticFile["brotli"] {
  if (plain.length <= onePacketBytes || !existsSync(`${path}.br`)) return undefined;
  const copy = readFileSync(`${path}.br`);
  return brotliDecompressSync(copy).equals(plain) ? copy : undefined;
}

export function toStaticFile(plain: Uint8Array<ArrayBuffer>): StaticFile {
  let compressed: Uint8Array<ArrayBuffer> | undefined;
  return {
    plain,
    gzipped() {
      if (plain.length <= onePacketBytes) return undefined;
      compressed ??= new Uint8Array(gzipSync(plain, { level: 9 }));
      // Some formats are already compressed.
      return compressed.length < 0.9 * plain.length ? compressed : undefined;
    },
    etag: etagOf(plain),
  };
}

export const etagOf = (bytes: Uint8Array): string =>
  `W/"${createHash("sha256").update(bytes).digest("base64url").slice(0, 22)}"`;

/**
 * The headers of a page that other websites may frame, even if they are cross-origin isolated. No
 * HSTS, because it would affect the operator's whole domain. No X-Frame-Options, because the CSP
 * controls framing.
 */
export const framedHeaders = {
  strictTransportSecurity: false,
  xFrameOptions: false,
  originAgentCluster: false,
  crossOriginOpenerPolicy: false,
  crossOriginEmbedderPolicy: "require-corp",
  crossOriginResourcePolicy: "cross-origin",
};

/** The lab's page contains its policy too, but only the header applies to its worker. */
const labHeaders: MiddlewareHandler = async (context, next) => {
  await secureHeaders(framedHeaders)(context, next);
  context.res.headers.set("content-security-policy", labPolicy);
};

function pageHeaders({ scriptHash }: BuiltPage): MiddlewareHandler {
  const headers = appHeaders(scriptHash);
  return async (context, next) => {
    await next();
    // An error is a document, whatever its path.
    const path = context.res.ok ? rawPathOf(context) : "";
    for (const [name, value] of headersOfFile(path, headers)) context.res.headers.set(name, value);
  };
}
