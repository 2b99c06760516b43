/**
 * Builds the page into dist/page and the server into dist/server/main.js.
 *
 *     node scripts/build.mjs               builds
 *     node scripts/build.mjs --if-needed   builds only if a source changed since the last build
 *     node scripts/build.mjs --base /nara/   builds a page for this folder of a website
 *     node scripts/build.mjs --static FOLDER --plaza wss://broker.example/mqtt
 *                                          builds a page for a static host into this folder; with
 *                                          --base /nara/ for its folder /nara/
 */
import {
  copyFileSync,
  existsSync,
  mkdirSync,
  readdirSync,
  rmSync,
  statSync,
  utimesSync,
  writeFileSync,
} from "node:fs";
import { dirname, join, resolve } from "node:path";
import { pathToFileURL } from "node:url";
import { parseArgs } from "node:util";
import { buildAlone, bundleForNode, root } from "./bundle.mjs";

const stampFile = join(root, "dist", "built");

/** All files and folders that a build reads. */
const sources = [
  "index.html",
  "package-lock.json",
  "package.json",
  "public",
  "scripts/build.mjs",
  "scripts/bundle.mjs",
  "scripts/internal-names.ts",
  "src",
  "tsconfig.json",
  "village.html",
  "vite.config.ts",
].map((name) => join(root, name));

export const serverEntry = join(root, "dist", "server", "main.js");

/** Whether a source changed since the last build. */
export const needsBuild = () =>
  !existsSync(stampFile) || newestMs(sources) >= statSync(stampFile).mtimeMs;

/** The stampFile has the time when the build began, so that changes during a build cause another one. */
async function buildAll(base = "/") {
  const startedAt = new Date();
  // The version of the protocol between all pages and their worker (src/worker/protocol.ts).
  const define = { buildTimeS: Math.floor(startedAt.getTime() / 1000) };
  rmSync(stampFile, { force: true });
  const page = join(root, "dist", "page");
  await buildPage(page, base, define);
  await buildEmbedScript(page, "loader", "embed.js");
  await buildEmbedScript(page, "frame", "embed-frame.js");
  await buildVillage(page, define);
  await bundleForNode("src/server/main.ts", dirname(serverEntry), "main.js");
  // The tests and `npm start` need a page for the root.
  if (base !== "/") return;
  mkdirSync(dirname(stampFile), { recursive: true });
  writeFileSync(stampFile, "");
  utimesSync(stampFile, startedAt, startedAt);
}

/**
 * @param {string} folder
 * @param {string} plaza
 * @param {string} [base]
 */
async function buildStaticPage(folder, plaza, base = "./") {
  if (!(URL.canParse(plaza) && /^wss?:/.test(plaza))) {
    throw new Error(`--plaza must be an address that begins with wss:// or ws://, not "${plaza}".`);
  }
  // src/worker/static-host.ts reads it.
  process.env.VITE_PLAZA_URL = plaza;
  await buildPage(resolve(folder), base);
  writeFileSync(join(folder, "config.json"), `${JSON.stringify({ plaza }, null, 2)}\n`);
  // Static hosts answer with this file at addresses without a file, such as /nara/NAME.
  if (base !== "./") copyFileSync(join(folder, "index.html"), join(folder, "404.html"));
}

/**
 * @param {string} outDir
 * @param {string} base
 * @param {Record<string, unknown>} [define] constants, instead of those in vite.config.ts
 */
async function buildPage(outDir, base, define = {}) {
  const { build } = await import("vite");
  const configFile = join(root, "vite.config.ts");
  await build({ root, base, define, configFile, logLevel: "warn", build: { outDir } });
}

/**
 * Builds the page of a village. It is built alone, so that the files of the main page stay few. It uses the
 * worker of the main page.
 *
 * @param {string} outDir
 * @param {Record<string, unknown>} define
 */
async function buildVillage(outDir, define) {
  const { default: solid } = await import("vite-plugin-solid");
  const worker = "\0built worker";
  const useBuiltWorker = {
    name: "use-built-worker",
    enforce: /** @type {const} */ ("pre"),
    resolveId: (/** @type {string} */ source) =>
      source.endsWith("/nara-worker.ts?worker&url") ? worker : undefined,
    load: (/** @type {string} */ id) =>
      id === worker ? 'export default "/nara-worker.js"' : undefined,
  };
  await buildAlone(
    {
      outDir,
      emptyOutDir: false,
      target: "es2022",
      modulePreload: { polyfill: false },
      rolldownOptions: {
        input: join(root, "village.html"),
        checks: { pluginTimings: false },
      },
    },
    { define, plugins: [solid(), useBuiltWorker] },
  );
}

/**
 * Builds a script for other websites. It is one file and no module, because the frame has no origin and
 * can load no modules, and it leaves no global names in the host page.
 *
 * @param {string} outDir
 * @param {string} name of the source in src/ui/embed
 * @param {string} fileName in the folder of the page
 */
async function buildEmbedScript(outDir, name, fileName) {
  await buildAlone({
    outDir,
    emptyOutDir: false,
    target: "es2022",
    modulePreload: { polyfill: false },
    rolldownOptions: {
      input: join(root, "src", "ui", "embed", `${name}.ts`),
      output: { format: "iife", entryFileNames: fileName },
    },
  });
}

/**
 * The newest modification time of the paths and everything in them. Folders count too, because
 * their time changes when a file is removed.
 *
 * @param {readonly string[]} paths
 * @returns {number}
 */
function newestMs(paths) {
  return paths.filter(existsSync).reduce((newest, path) => {
    const stats = statSync(path);
    const newestInside = stats.isDirectory()
      ? newestMs(readdirSync(path).map((name) => join(path, name)))
      : 0;
    return Math.max(newest, stats.mtimeMs, newestInside);
  }, 0);
}

const isProgram = import.meta.url === pathToFileURL(process.argv[1] ?? "").href;
if (isProgram) {
  const { values } = parseArgs({
    options: {
      base: { type: "string" },
      static: { type: "string" },
      plaza: { type: "string" },
      "if-needed": { type: "boolean" },
    },
  });
  if (values.static !== undefined) {
    await buildStaticPage(values.static, values.plaza ?? "", values.base);
  } else if (!values["if-needed"] || needsBuild()) {
    await buildAll(values.base);
  }
}
