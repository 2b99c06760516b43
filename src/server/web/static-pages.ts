/**
 * Serves the built page from memory. All files are read once at the start. So no request becomes a
 * path on disk, and a new build never mixes two versions. Every view of the page has an address, at
 * which the server answers with `index.html`.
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
import { accept, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { type View, viewAt } from "../../shared/addresses.ts";
import { type DomainChange, handoverPath } from "../../shared/server-contract.ts";
import { withDomainChange } from "./domain-change.ts";
import { answerOembed, viewInPreview, withLinkPreview } from "./link-preview.ts";
import { inPieces } from "./web-routes.ts";

interface StoredFile {
  readonly plain: Uint8Array<ArrayBuffer>;
  /** Undefined if compressing does not help. */
  readonly gzipped: Uint8Array<ArrayBuffer> | undefined;
  /** From the build (scripts/loading-plugins.ts). */
  readonly brotli?: Uint8Array<ArrayBuffer> | undefined;
  readonly etag: string;
}

/** The paths for embedded naras. Pages of all other websites may load them. */
export const isForEmbeds = (path: string): boolean =>
  // The second check resolves `..`, as the routes do.
  path.startsWith("/embed") && new URL(path, "http://localhost").pathname.startsWith("/embed");

const kindAt = (path: string): PageKind =>
  isForEmbeds(path) ? "nara" : /^\/village\/[^/]+$/.test(path) ? "village" : "page";

/** Files whose names contain a hash of their content. */
const hashedName = /^assets\/[^/]+-[A-Za-z0-9_-]{8,}\.[a-z0-9]+$/;
/** Frames on other websites have this policy, and may only start workers that have it, too. */
const embedderPolicy = "cross-origin-embedder-policy";

/**
 * Refuses a folder without an `index.html`.
 *
 * @param publicUrl origin under which browsers reach the server. Without it, that of each request
 *   is used.
 * @param embedOn origins of websites that may embed a nara. An empty list means all.
 */
export function createStaticPages(
  folder: string,
  publicUrl: string | undefined,
  embedOn: readonly string[],
  domainChange: DomainChange | undefined,
): Outcome<Hono> {
  const indexFile = join(folder, "index.html");
  if (!existsSync(indexFile)) return refuse(`the page is not built: ${folder} has no index.html`);
  const indexHtml = withDomainChange(readFileSync(indexFile, "utf8"), domainChange);
  const files = new Map(readFiles(folder));
  const headers = pageHeaders(indexHtml, embedOn);
  const originOf = (request: HonoRequest): string => publicUrl ?? calledOrigin(request);

  /** Compressing the page of a view takes 0.2 ms. */
  const views = new LRUCache<string, StoredFile>({ max: 200 });
  const pageOf = (view: View, origin: string): StoredFile => {
    const key = JSON.stringify([viewInPreview(view), origin]);
    const page = views.get(key) ?? stored(Buffer.from(withLinkPreview(indexHtml, view, origin)));
    views.set(key, page);
    return page;
  };

  const app = new Hono();
  app.get("/oembed", ({ req }) => answerOembed(new URL(req.url).searchParams, originOf(req)));
  app.use((context, next) => headers[kindAt(pathOf(context))](context, next));
  app.use(etag({ retainedHeaders: [...RETAINED_304_HEADERS, embedderPolicy] }));
  app.get("*", (context, next) => {
    const view = viewAt(pathOf(context));
    if (view === undefined) return next();
    return serve(() => pageOf(view, originOf(context.req)), "index.html")(context, next);
  });
  const handoverPage = stored(Buffer.from(indexHtml));
  app.get(
    handoverPath,
    serve(() => handoverPage, "index.html"),
  );
  const fileNamed = (name: string): StoredFile | undefined => files.get(name);
  app.get("/embed/:name", serve(fileNamed, "embed.html"));
  app.get("/village/:name", serve(fileNamed, "village.html"));
  app.get("*", serve(fileNamed), missingPage);
  app.all("*", () => errorPage(405, "Pages can only be read.\n", { allow: "GET, HEAD" }));
  return accept(app);
}

/** @param path of the file. Without it, that of the request */
const serve = (find: (name: string) => StoredFile | undefined, path?: string) =>
  serveStatic({
    ...(path !== undefined && { path }),
    precompressed: true,
    // Hono asks for the plain file first, and then for each compressed one that the client accepts.
    async getContent(asked, { header }) {
      const [, name = "", ending] = /^(.*?)(\.(?:gz|br|zst))?$/s.exec(asked) ?? [];
      const file = find(name);
      const bytes = { "": file?.plain, ".gz": file?.gzipped, ".br": file?.brotli }[ending ?? ""];
      if (file === undefined || !bytes) return null;
      header("etag", file.etag);
      header("content-length", String(bytes.length));
      header(
        "cache-control",
        hashedName.test(name) ? "public, max-age=31536000, immutable" : "no-cache",
      );
      // Hono adds it to compressed answers.
      header("vary", ending === undefined && file.gzipped ? "Accept-Encoding" : undefined);
      if (name.endsWith(".js")) header(embedderPolicy, "require-corp");
      return inPieces(bytes);
    },
  });

/** As it was sent, with its escapes. */
const pathOf = ({ req }: Context): string => new URL(req.url).pathname;

/** The origin that the browser has called, also if a proxy has ended its HTTPS. */
function calledOrigin(request: HonoRequest): string {
  const url = new URL(request.url);
  if (request.header("x-forwarded-proto") === "https") url.protocol = "https:";
  return url.origin;
}

/** An installed app shows no address bar, so the page has a link. */
function missingPage(): Response {
  const html = `<!doctype html><html lang="en"><meta name="viewport" content="width=device-width">
<title>Not found</title><p>There's nothing here.</p><p><a href="/">Open your nara</a></p></html>\n`;
  return errorPage(404, html, { "content-type": "text/html; charset=utf-8" });
}

export const errorPage = (status: number, text: string, more: object = {}): Response =>
  new Response(text, {
    status,
    headers: { "content-type": "text/plain; charset=utf-8", "cache-control": "no-cache", ...more },
  });

/** All files in a folder and below it, without hidden ones, by their paths from there. */
function* readFiles(folder: string, start = ""): Iterable<[string, StoredFile]> {
  for (const entry of readdirSync(folder, { withFileTypes: true })) {
    const [path, name] = [join(folder, entry.name), start + entry.name];
    if (entry.name.startsWith(".") || entry.name.endsWith(".br")) continue;
    if (entry.isDirectory()) yield* readFiles(path, `${name}/`);
    if (!entry.isFile()) continue;
    const file = stored(readFileSync(path));
    yield [name, { ...file, brotli: file.gzipped && readBrotliCopy(path, file.plain) }];
  }
}

/** Undefined if there is none, or if the file was changed after the build. */
function readBrotliCopy(path: string, plain: Uint8Array): StoredFile["brotli"] {
  if (!existsSync(`${path}.br`)) return undefined;
  const copy = readFileSync(`${path}.br`);
  return brotliDecompressSync(copy).equals(plain) ? new Uint8Array(copy) : undefined;
}

function stored(bytes: Uint8Array): StoredFile {
  const gzipped = new Uint8Array(gzipSync(bytes, { level: 9 }));
  const hash = createHash("sha256").update(bytes).digest("base64url").slice(0, 22);
  // Small answers fit into one network packet anyway, and pictures are compressed already.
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
 * What browsers may do with the page, and with the two frames for other websites.
 *
 * @param indexHtml the build writes one script into it and into the village (src/ui/app/guard-files.ts)
 * @param embedOn origins of websites that may show the frames; an empty list means all
 */
function pageHeaders(
  indexHtml: string,
  embedOn: readonly string[],
): Readonly<Record<PageKind, MiddlewareHandler>> {
  const script = /<script>(.*?)<\/script>/s.exec(indexHtml)?.[1] ?? "";
  const scriptSrc = [self, `'sha256-${createHash("sha256").update(script).digest("base64")}'`];
  const popups = ["allow-popups", "allow-popups-to-escape-sandbox"];
  // HSTS would bind the operator's whole domain, and the policy says who may show a frame.
  const common = {
    strictTransportSecurity: false,
    xFrameOptions: false,
    originAgentCluster: false,
  };
  const commonPolicy = { baseUri: [none], formAction: [none], objectSrc: [none] };
  const frame = {
    ...common,
    crossOriginOpenerPolicy: false,
    crossOriginEmbedderPolicy: "require-corp",
    crossOriginResourcePolicy: "cross-origin",
  };
  // `*` would refuse pages that were opened from a file.
  const framePolicy = {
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
        // People can choose any broker.
        connectSrc: [self, "ws:", "wss:"],
        imgSrc: [self, "data:"],
        styleSrc: [self],
        // For the colours of an aura.
        styleSrcAttr: ["'unsafe-inline'"],
        workerSrc: [self],
        frameAncestors: [none],
      },
      // The camera reads the link code of another device.
      permissionsPolicy: { camera: ["self"], geolocation: [], microphone: [] },
    }),
    // This sandbox gives the frame no origin, so it cannot reach what the visitor has stored here.
    nara: secureHeaders({
      ...frame,
      contentSecurityPolicy: {
        ...framePolicy,
        defaultSrc: [none],
        connectSrc: [self],
        scriptSrc: [self],
        styleSrc: [self],
        sandbox: ["allow-scripts", ...popups],
      },
    }),
    // A guest needs a worker and storage, and so the origin of the server.
    village: secureHeaders({
      ...frame,
      contentSecurityPolicy: {
        ...framePolicy,
        defaultSrc: [self],
        scriptSrc,
        sandbox: ["allow-scripts", "allow-same-origin", ...popups],
      },
    }),
  };
}
