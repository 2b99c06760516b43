/**
 * Vite plugins and build helpers that make the page load quickly and recover from failed downloads
 * (docs/explanation/browser.md).
 */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { writeFile } from "node:fs/promises";
import { join, sep } from "node:path";
import { promisify } from "node:util";
import { brotliCompress } from "node:zlib";
import type { Plugin, Rolldown } from "vite";
import { withBuildMarker } from "../src/shared/build-marker.ts";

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

/** Lists a worker's lazy chunks, because a failed `import()` does not reveal its URL. */
export const listChunks = (): Plugin => ({
  name: "list-chunks",
  generateBundle(_options, bundle) {
    const chunks = Object.values(bundle).filter((file) => file.type === "chunk");
    const source = chunks.flatMap(({ isEntry, fileName }) => (isEntry ? [] : fileName)).join("\n");
    for (const { fileName } of chunks.filter(({ isEntry }) => isEntry))
      this.emitFile({ type: "asset", fileName: `${fileName}.chunks.txt`, source });
  },
});

/**
 * Assigns each of the page's two stages to one chunk. A third gets all code that only lazy views
 * share, which would otherwise be split into many small files.
 */
export function stageOf(id: string, graph: Rolldown.ChunkingContext) {
  const dependents = new Set([id]);
  const lazyRoots: string[] = [];
  for (const dependent of dependents) {
    const module = graph.getModuleInfo(dependent);
    if (module === null || module.isEntry) return "index";
    if (module.dynamicImporters.length > 0) lazyRoots.push(dependent);
    for (const importer of module.importers) dependents.add(importer);
  }
  if (lazyRoots.some((root) => root.endsWith("/app/app.tsx"))) return "app";
  return lazyRoots.filter((root) => root.includes("/src/ui/")).length > 1 ? "shared" : undefined;
}

/**
 * Asks Chromium to compile the page's scripts in the background while they download. It would
 * otherwise compile each function on the main thread, at its first call
 * (https://v8.dev/blog/explicit-compile-hints).
 */
export const compileEagerly = (): Plugin => ({
  name: "compile-eagerly",
  applyToEnvironment: ({ name }) => name === "client",
  generateBundle: {
    // The hint must be on the first line, where Vite inserts the list of lazy chunks.
    order: "post",
    handler(_options, bundle) {
      for (const file of Object.values(bundle))
        if (file.type === "chunk") file.code = `//# allFunctionsCalledOnLoad\n${file.code}`;
    },
  },
});

/** Bundles the script that recovers from failed downloads, and inlines it into each HTML page. */
export const inlineFileGuard = (): Plugin => ({
  name: "inline-file-guard",
  apply: "build",
  async transformIndexHtml(html) {
    const { build } = await import("vite");
    const { output } = (await build({
      configFile: false,
      logLevel: "warn",
      build: {
        write: false,
        rolldownOptions: {
          input: "src/ui/app/retry-failed-assets.ts",
          treeshake: { moduleSideEffects: false },
          output: { format: "iife" },
        },
      },
    })) as Rolldown.RolldownOutput;
    return html.replace("</title>", () => `</title>\n    <script>${output[0].code}</script>`);
  },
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

/** Builds for production whatever `NODE_ENV` says. Otherwise, the page would lack its service worker. */
export const buildForProduction = (): Plugin => ({
  name: "build-for-production",
  apply: "build",
  config() {
    process.env.NODE_ENV = "production";
  },
});
