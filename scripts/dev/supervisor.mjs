/** Bundles the development server (server.ts), runs it, and restarts it when its sources change. */
import { fork } from "node:child_process";
import { once } from "node:events";
import { cpSync, rmSync } from "node:fs";
import { resolve } from "node:path";
import { build, normalizePath } from "vite";
import { slimMqtt } from "../mqtt/plugin.mjs";

/** @typedef {import("./server.ts").Listening | { type: "exited", code: number }} StartResult */

const outDir = "dist/dev";

/** @param {readonly string[]} args the server's options */
export function createSupervisor(args) {
  const bundles = [
    createBundle({ ssr: "scripts/dev/server.ts", outDir: `${outDir}/server`, sourcemap: true }),
    // Vite cannot serve the embed's scripts, because they are not modules.
    createBundle(embedScript("src/ui/embed/loader.ts", "embed.js")),
    createBundle(embedScript("src/ui/embed/frame.ts", "embed-frame.js")),
  ];
  /** @type {import("./server.ts").Listening | undefined} */
  let listening;
  let stop = async () => {};
  let restarts = Promise.resolve();
  /** The files that have been edited since the last restart began. */
  const edits = new Set();

  /** @returns {Promise<StartResult>} */
  async function launch() {
    cpSync("public", `${outDir}/page`, { recursive: true });
    cpSync("index.html", `${outDir}/page/index.html`);
    const internalPort = listening ? new URL(listening.internalUrl).port : "0";
    const child = fork(`${outDir}/server/server.js`, [internalPort, ...args], {
      execArgv: ["--enable-source-maps"],
    });
    const exited = once(child, "exit").then(([code]) => [{ type: "exited", code: code ?? 1 }]);
    stop = async () => {
      if (child.connected) child.disconnect();
      await exited;
    };
    const [result] = await Promise.race([once(child, "message"), exited]);
    if (result.type !== "listening") return result;
    listening = result;
    child.once(
      "exit",
      (code) => code !== 0 && console.error("The server has crashed. Waiting for the next edit."),
    );
    return result;
  }

  const isLoadedAtStart = (/** @type {string} */ file) =>
    isInside("public", file) ||
    (/\.[cm]?js$/.test(file) && listening?.pluginFolders.some((folder) => isInside(folder, file)));

  async function restart() {
    const files = [...edits];
    edits.clear();
    const outdated = bundles.filter((bundle) => files.some(bundle.dependsOn));
    if (outdated.length === 0 && !files.some(isLoadedAtStart)) return;
    if (!(await buildAll(outdated))) return console.error("The previous server keeps running.");
    await stop();
    const { type } = await launch();
    console.log(type === "listening" ? "The server has restarted." : "Waiting for the next edit.");
  }

  return {
    /** @returns {Promise<StartResult>} */
    async start() {
      rmSync(outDir, { recursive: true, force: true });
      return (await buildAll(bundles)) ? launch() : { type: "exited", code: 1 };
    },
    applyEdit(/** @type {string} */ file) {
      edits.add(file);
      restarts = restarts.then(restart);
    },
    /** Resolves when the edits so far have been applied. */
    settled: () => restarts,
  };
}

const isInside = (/** @type {string} */ folder, /** @type {string} */ file) =>
  file.startsWith(`${normalizePath(resolve(folder))}/`);

/** Resolves with whether all builds have succeeded. */
const buildAll = async (/** @type {ReturnType<typeof createBundle>[]} */ bundles) =>
  (await Promise.all(bundles.map((bundle) => bundle.build()))).every(Boolean);

/** @returns {import("vite").BuildOptions} */
const embedScript = (/** @type {string} */ input, /** @type {string} */ entryFileNames) => ({
  outDir: `${outDir}/page`,
  rolldownOptions: { input, output: { format: "iife", entryFileNames } },
});

/** @param {import("vite").BuildOptions} options */
function createBundle(options) {
  /**
   * The bundle's sources. They are unknown after a failed build, which any edit may repair.
   *
   * @type {Set<string> | undefined}
   */
  let sources;
  /** @type {import("vite").Plugin} */
  const recordSources = {
    name: "record-sources",
    generateBundle() {
      sources = new Set([...this.getModuleIds()].map(normalizePath));
    },
  };
  return {
    dependsOn: (/** @type {string} */ file) => sources?.has(file) ?? true,
    /** Prints errors, and resolves with whether the build has succeeded. */
    async build() {
      sources = undefined;
      await build({
        configFile: false,
        publicDir: false,
        logLevel: "silent",
        plugins: [slimMqtt(), recordSources],
        build: { ...options, minify: false, emptyOutDir: false },
      }).catch((/** @type {Error} */ { message }) => console.error(message));
      return sources !== undefined;
    },
  };
}
