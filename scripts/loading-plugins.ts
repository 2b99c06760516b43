/**
 * Vite plugins and build helpers that make the page load quickly and recover from failed downloads
 * (docs/explanation/browser.md).
 */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { basename, join, sep } from "node:path";
import { promisify } from "node:util";
import { brotliCompress } from "node:zlib";
import type { Plugin, Rolldown } from "vite";
import { broken as en } from "../src/locales/en/startup.ts";
import { broken as es } from "../src/locales/es/startup.ts";
import { withBuildMarker } from "../src/shared/build-marker.ts";
import { retryFailedAssets } from "../src/ui/app/retry-failed-assets.ts";

/** Returns the Subresource Integrity hash of a file (https://www.w3.org/TR/sri/). */
export const integrityOf = (folder: string, file: string): string =>
  `sha256-${createHash("sha256")
    .update(readFileSync(join(folder, file)))
    .digest("base64")}`;

/**
 * Returns the build id: a hash of the page's sources, excluding tests. Servers that were built from
 * the same sources therefore have the same id.
 *
 * @param settings build settings that must change the id. The lab passes none, so that its links
 *   work in every build of the same sources.
 */
export function computeBuildId(settings = ""): number {
  const sources = ["src", "scripts"]
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => join(folder, name)),
    )
    // Backslashes would sort differently, and give a build on Windows another id.
    .map((path) => path.replaceAll(sep, "/"))
    .filter((path) => !path.startsWith("src/server") && statSync(path).isFile())
    .filter((path) => !/\.test\.tsx?$|\/testing\//.test(path))
    // Ignore hidden files, which editors and file managers leave behind.
    .filter((path) => !path.includes("/."))
    .concat("index.html", "village.html", "vite.config.ts", "package-lock.json");
  const hash = createHash("sha256").update(settings);
  for (const path of sources.sort()) hash.update(readFileSync(path));
  return hash.digest().readUIntBE(0, 6);
}

/**
 * Source code of a replacement for `import()` that retries. A browser caches a failed module URL,
 * and never times out a stalled one, so each retry adds a cache-busting query. The first attempt
 * that succeeds is memoized.
 */
const importAgain = `
function importAgain(path) {
  const modules = (importAgain.modules ??= {});
  const again = () => import(path + "?try=" + Date.now());
  let timer;
  return (modules[path] ??= new Promise((resolve, reject) => {
    timer = setInterval(() => again().then(resolve, () => {}), 15000);
    import(path).catch(again).then(resolve, (error) => (delete modules[path], reject(error)));
  }).finally(() => clearInterval(timer)));
}`;

/**
 * Source code of a replacement for `import()` of a second stage. Other chunks import that module, so
 * it must keep its URL, and only a new document or worker can retry. After a failure or a stall, this
 * function repairs the HTTP cache for them, and rejects.
 */
const importStage = `
function importStage(path) {
  const repair = () => fetch(new URL(path, import.meta.url), { cache: "reload" }).then((file) => file.blob());
  let timer;
  return new Promise((resolve, reject) => {
    timer = setInterval(() => repair().then(() => reject(new Error(path + " stalled")), () => {}), 15000);
    import(path).then(resolve, (error) => repair().then(() => reject(error), reject));
  }).finally(() => clearInterval(timer));
}`;

/** Lets every dynamic `import()` recover from a download that fails or stalls. */
export const repeatableImports = (): Plugin => ({
  name: "repeatable-imports",
  generateBundle: {
    // Run after Vite's own plugins, which need the original `import()` to find the styles of each
    // chunk.
    order: "post",
    handler(_options, bundle) {
      const chunks = Object.values(bundle).filter((file) => file.type === "chunk");
      const stages = chunks.flatMap(({ imports }) => imports.map((path) => basename(path)));
      for (const chunk of chunks) {
        chunk.code = chunk.code.replace(/\bimport\((?=["`](\.\/[^"`]*))/g, (_, path: string) =>
          stages.includes(basename(path)) ? "importStage(" : "importAgain(",
        );
        for (const [name, source] of Object.entries({ importAgain, importStage }))
          if (chunk.code.includes(`${name}(`)) chunk.code += source;
      }
    },
  },
});

/**
 * Assigns each of the page's two stages to one chunk. The second also gets all code that lazy chunks
 * share, so they have no dependencies of their own, whose failed downloads could not be retried.
 */
export function stageOf(id: string, graph: Rolldown.ChunkingContext): "index" | "app" | undefined {
  const dependents = new Set([id]);
  const lazyRoots: string[] = [];
  for (const dependent of dependents) {
    const module = graph.getModuleInfo(dependent);
    if (module === null || module.isEntry) return "index";
    if (module.dynamicImporters.length > 0) lazyRoots.push(dependent);
    for (const importer of module.importers) dependents.add(importer);
  }
  return lazyRoots.length > 1 || lazyRoots[0]?.endsWith("/app/app.tsx") ? "app" : undefined;
}

/**
 * Inlines `retryFailedAssets`, which retries failed script and style downloads, into each HTML
 * page. As a separate file, it could fail to load itself.
 */
export const inlineFileGuard = (): Plugin => ({
  name: "inline-file-guard",
  apply: "build",
  transformIndexHtml: (html) =>
    html.replace(
      "</title>",
      () => `</title>\n    <script>(${retryFailedAssets})(${JSON.stringify({ en, es })})</script>`,
    ),
});

/** Adds the build marker to each HTML page, including those that Vite only copies from public/. */
export const markPages = (buildId: number): Plugin => ({
  name: "mark-pages",
  apply: "build",
  transformIndexHtml: (html) => withBuildMarker(html, buildId),
  async writeBundle({ dir = "" }) {
    const { publicDir, build } = this.environment.config;
    if (!publicDir || !build.copyPublicDir) return;
    for (const name of readdirSync(publicDir).filter((name) => name.endsWith(".html"))) {
      const html = readFileSync(join(publicDir, name), "utf8");
      await writeFile(join(dir, name), withBuildMarker(html, buildId));
    }
  },
});

/**
 * Writes a Brotli-compressed copy next to each script and style sheet of the page. Brotli is a
 * sixth smaller than gzip, but takes seconds, which is too slow for the server's startup.
 */
export const precompress = (): Plugin => ({
  name: "precompress",
  applyToEnvironment: ({ name }) => name !== "ssr",
  async writeBundle({ dir = "" }, bundle) {
    const paths = Object.keys(bundle)
      .filter((name) => /\.(js|css)$/.test(name))
      .map((name) => join(dir, name));
    const compress = promisify(brotliCompress);
    await Promise.all(
      paths.map(async (path) => writeFile(`${path}.br`, await compress(readFileSync(path)))),
    );
  },
});
