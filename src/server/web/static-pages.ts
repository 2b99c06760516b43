/**
 * Serves the built single-page app from memory. All files are read once at startup, so request
 * paths never reach the file system, and rebuilding while the server runs cannot mix two versions.
 * The URL of every view (a screen of the app) is served with `index.html`.
 */
import { createHash } from "node:crypto";
import { existsSync, readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { brotliDecompressSync, gzipSync } from "node:zlib";
import { type Context, Hono, type HonoRequest, type MiddlewareHandler } from "hono";
import { etag, RETAINED_304_HEADERS } from "hono/etag";
import { secureHeaders } from "hono/secure-headers";
import { serveStatic } from "hono/serve-static";
import { LRUCache } from "lru-cache";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { type View, viewAt } from "../../shared/addresses.ts";
import { handleOembed, viewInPreview, withLinkPreview } from "./link-preview.ts";
import { streamInChunks } from "./web-routes.ts";

interface StaticFile {
  readonly plain: Uint8Array<ArrayBuffer>;
  /** Undefined if compression does not reduce the size enough. */
  readonly gzipped: Uint8Array<ArrayBuffer> | undefined;
  /** Precompressed by the build (scripts/loading-plugins.ts). */
  readonly brotli?: Uint8Array<ArrayBuffer> | undefined;
  readonly etag: string;
}

/** Returns whether a path belongs to embedded naras, which any website may load. */
export const isForEmbeds = (path: string): boolean =>
  // The second check resolves `..`, so that a path such as `/embed/../settings` does not match.
  path.startsWith("/embed") && new URL(path, "http://localhost").pathname.startsWith("/embed");

const kindAt = (path: string): PageKind =>
  isForEmbeds(path) ? "nara" : /^\/village\/[^/]+$/.test(path) ? "village" : "page";

/** Matches files with a content hash in their name, which can be cached forever. */
const hashedName = /^assets\/[^/]+-[A-Za-z0-9_-]{8,}\.[a-z0-9]+$/;
/**
 * Scripts need this header, because an iframe with a Cross-Origin-Embedder-Policy may only start
 * workers whose script has the header too.
 */
const embedderPolicy = "cross-origin-embedder-policy";

/**
 * Loads the files in `folder`, and creates their routes. Returns an error if there is no
 * `index.html`.
 *
 * @param publicUrl the server's public origin. The default is the origin of each request
 * @param embedOn the origins that may embed a nara. An empty list allows all
 */
export function createStaticPages(
  folder: string,
  publicUrl: string | undefined,
  embedOn: readonly string[],
): Result<Hono> {
  const indexFile = join(folder, "index.html");
  if (!existsSync(indexFile)) return err(`the page is not built: ${folder} has no index.html`);
  const indexHtml = readFileSync(indexFile, "utf8");
  const files = new Map(readFiles(folder));
  const headers = pageHeaders(indexHtml, embedOn);
  const originOf = (request: HonoRequest): string => publicUrl ?? requestedOrigin(request);

  /** Caches the page of each view, because compressing it takes 0.2 ms. */
  const views = new LRUCache<string, StaticFile>({ max: 200 });
  const pageOf = (view: View, origin: string): StaticFile => {
    const key = JSON.stringify([viewInPreview(view), origin]);
    const page =
      views.get(key) ?? toStaticFile(Buffer.from(withLinkPreview(indexHtml, view, origin)));
    views.set(key, page);
    return page;
  };

  const app = new Hono();
  app.get("/oembed", ({ req }) => handleOembed(new URL(req.url).searchParams, originOf(req)));
  app.use((context, next) => headers[kindAt(pathOf(context))](context, next));
  app.use(etag({ retainedHeaders: [...RETAINED_304_HEADERS, embedderPolicy] }));
  app.get("*", (context, next) => {
    const view = viewAt(pathOf(context));
    if (view === undefined) return next();
    return serve(() => pageOf(view, originOf(context.req)), "index.html")(context, next);
  });
  const fileNamed = (name: string): StaticFile | undefined => files.get(name);
  app.get("/embed/:name", serve(fileNamed, "embed.html"));
  app.get("/village/:name", serve(fileNamed, "village.html"));
  app.get("*", serve(fileNamed), missingPage);
  app.all("*", () => errorPage(405, "Method not allowed\n", { allow: "GET, HEAD" }));
  return ok(app);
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
      const bytes = { "": file?.plain, ".gz": file?.gzipped, ".br": file?.brotli }[extension ?? ""];
      if (file === undefined || !bytes) return null;
      header("etag", file.etag);
      header("content-length", String(bytes.length));
      header(
        "cache-control",
        hashedName.test(name) ? "public, max-age=31536000, immutable" : "no-cache",
      );
      // Set `Vary` only for the plain file, because Hono adds it to compressed responses itself.
      header("vary", extension === undefined && file.gzipped ? "Accept-Encoding" : undefined);
      if (name.endsWith(".js")) header(embedderPolicy, "require-corp");
      return streamInChunks(bytes);
    },
  });

/** Returns the request's path without decoding percent escapes. */
const pathOf = ({ req }: Context): string => new URL(req.url).pathname;

/** Returns the origin that the browser has requested, even if a proxy has terminated TLS. */
function requestedOrigin(request: HonoRequest): string {
  const url = new URL(request.url);
  if (request.header("x-forwarded-proto") === "https") url.protocol = "https:";
  return url.origin;
}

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
    yield [name, { ...file, brotli: file.gzipped && readBrotliCopy(path, file.plain) }];
  }
}

/** Returns the precompressed `.br` copy of a file, or undefined if it is missing or out of date. */
function readBrotliCopy(path: string, plain: Uint8Array): StaticFile["brotli"] {
  if (!existsSync(`${path}.br`)) return undefined;
  const copy = readFileSync(`${path}.br`);
  return brotliDecompressSync(copy).equals(plain) ? new Uint8Array(copy) : undefined;
}

function toStaticFile(bytes: Uint8Array): StaticFile {
  const gzipped = new Uint8Array(gzipSync(bytes, { level: 9 }));
  const hash = createHash("sha256").update(bytes).digest("base64url").slice(0, 22);
  // Skip gzip for small files, which fit in one packet anyway, and for already compressed formats.
  const isSmaller = bytes.length > 1024 && gzipped.length < 0.9 * bytes.length;
  return {
    plain: new Uint8Array(bytes),
    gzipped: isSmaller ? gzipped : undefined,
    etag: `W/"${hash}"`,
  };
}

export type PageKind = "page" | "nara" | "village";

const self = "'self'";
const none = "'none'";

/**
 * Creates the security headers for the app, and for the two iframes that other websites embed: a
 * single nara, and a website's village.
 *
 * @param indexHtml contains one inline script (src/ui/app/retry-failed-assets.ts), whose hash the
 *   CSP must allow. The village's page has the same script
 * @param embedOn the origins that may embed the iframes. An empty list allows all
 */
function pageHeaders(
  indexHtml: string,
  embedOn: readonly string[],
): Readonly<Record<PageKind, MiddlewareHandler>> {
  const script = /<script>(.*?)<\/script>/s.exec(indexHtml)?.[1] ?? "";
  const scriptSrc = [self, `'sha256-${createHash("sha256").update(script).digest("base64")}'`];
  const popups = ["allow-popups", "allow-popups-to-escape-sandbox"];
  // No HSTS, because it would affect the operator's whole domain. No X-Frame-Options, because the
  // CSP controls framing.
  const common = {
    strictTransportSecurity: false,
    xFrameOptions: false,
    originAgentCluster: false,
  };
  const commonPolicy = { baseUri: [none], formAction: [none], objectSrc: [none] };
  const iframe = {
    ...common,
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
    page: secureHeaders({
      ...common,
      contentSecurityPolicy: {
        ...commonPolicy,
        defaultSrc: [self],
        scriptSrc,
        // Users can connect to any MQTT broker.
        connectSrc: [self, "ws:", "wss:"],
        imgSrc: [self, "data:"],
        styleSrc: [self],
        // The colours of an aura are set in inline styles.
        styleSrcAttr: ["'unsafe-inline'"],
        workerSrc: [self],
        frameAncestors: [none],
      },
      // The camera is needed to scan the QR code for linking a device.
      permissionsPolicy: { camera: ["self"], geolocation: [], microphone: [] },
    }),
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
