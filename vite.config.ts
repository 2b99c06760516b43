/**
 * Configures the part of `npm run build` that builds the page and the lab into dist/page, and
 * everything that runs on Node into dist/server. scripts/build-library.mjs adds the library's browser
 * build and its types.
 */

import { readFileSync } from "node:fs";
import { join, resolve } from "node:path";
import { build, defineConfig, type EnvironmentOptions, normalizePath, type Plugin } from "vite";
import { VitePWA } from "vite-plugin-pwa";
import solid from "vite-plugin-solid";
import { writeLicences } from "./scripts/licences-plugin.ts";
import {
  buildForProduction,
  compileEagerly,
  computeBuildId,
  inlineFileGuard,
  integrityOf,
  listChunks,
  markPages,
  precompress,
  stageOf,
} from "./scripts/loading-plugins.ts";
import { slimMqtt } from "./scripts/mqtt/plugin.mjs";
import { writePrivacyPage } from "./scripts/privacy-plugin.ts";
import { privacyFile } from "./src/shared/privacy-file.ts";

/** Injects the build id into src/shared/build-id.ts. */
const define = { injectedBuildId: computeBuildId(process.env.VITE_PLAZA_URL) };

/** Absolute, because the checkout itself may lie under a folder `src/nara`. */
const coreFolders = ["src/nara", "src/app"].map((folder) => `${normalizePath(resolve(folder))}/`);
/** The core has no global state, so a module whose exports are not used can be left out. */
const treeshake = {
  moduleSideEffects: (id: string) =>
    coreFolders.some((folder) => normalizePath(id).startsWith(folder)) ? false : undefined,
};

/** The relay's options, and the choices in the server's that the relay and the library know too. */
const sharedOptionModules =
  /src.(relay.(options.options|process.daemon|base.limits)|nara.(mesh.transport-mode|identity.(host|preferences))|app.gate.standing|shared.server-contract)\.ts$/;

let builtPage = "";
/** Builds the service worker, and injects the page, and the URLs and hashes of all files. */
const serviceWorker = VitePWA({
  strategies: "injectManifest",
  srcDir: "src/worker/service-worker",
  filename: "service-worker.ts",
  // The page registers the service worker itself (src/worker/page/app-updates.ts), and the web app
  // manifest is in public/.
  injectRegister: false,
  manifest: false,
  injectManifest: {
    globPatterns: ["**/*.{css,html,js,svg}"],
    // Do not precache the lab, the privacy page, or files that only embeds on other websites need.
    globIgnores: ["lab/**", privacyFile, "embed*", "**/village*"],
    rollupFormat: "iife",
    buildPlugins: { vite: [writeLicences()] },
  },
  integration: {
    beforeBuildServiceWorker: ({ injectManifest, outDir }) => {
      builtPage = readFileSync(join(outDir, "index.html"), "utf8");
      injectManifest.manifestTransforms = [
        (files) => ({
          // Intermediaries rewrite HTML, so the service worker checks its build marker instead.
          manifest: files.map((file) =>
            file.url.endsWith(".html")
              ? file
              : { ...file, integrity: integrityOf(outDir, file.url) },
          ),
        }),
      ];
    },
    configureCustomSWViteBuild: (build) => {
      build.logLevel = "warn";
      build.define = { ...build.define, ...define, injectedPage: JSON.stringify(builtPage) };
    },
  },
}).map((plugin): Plugin => ({ ...plugin, applyToEnvironment: ({ name }) => name === "client" }));

/** Adds the lab to the page's folder. It is built separately, so it cannot affect the app's chunks. */
const lab: Plugin = {
  name: "lab",
  applyToEnvironment: ({ name }) => name === "client",
  async writeBundle({ dir = "" }) {
    await build({
      configFile: "vite.lab.config.ts",
      logLevel: this.environment.config.logLevel ?? "info",
      plugins: [precompress()],
      define: { "import.meta.env.VITE_APP_URL": JSON.stringify("../") },
      build: { outDir: resolve(dir, "lab") },
    });
  },
};

/** For browser code that is built separately. The dev server serves only the `client` environment. */
const onlyBuilt: EnvironmentOptions = { consumer: "client", optimizeDeps: { noDiscovery: true } };

/**
 * Returns the build options for a script that other websites embed. It is a single IIFE, because
 * the sandboxed iframe has an opaque origin and cannot load modules, and because the script must
 * not leak globals into the embedding page.
 */
const embedScript = (input: string, fileName: string): EnvironmentOptions => ({
  ...onlyBuilt,
  build: {
    emptyOutDir: false,
    copyPublicDir: false,
    rolldownOptions: { input, output: { format: "iife", entryFileNames: fileName } },
  },
});

export default defineConfig({
  plugins: [
    buildForProduction(),
    slimMqtt(),
    solid({ solid: { moduleName: "/src/ui/base/dom-guard.ts" } }),
    serviceWorker,
    inlineFileGuard(),
    markPages(define.injectedBuildId),
    compileEagerly(),
    precompress(),
    writeLicences(),
    writePrivacyPage(define.injectedBuildId),
    lab,
  ],
  define,
  builder: {},
  build: {
    outDir: "dist/page",
    // Give every lazy chunk a <link>, through which retry-failed-assets.ts finds its URL.
    modulePreload: {
      resolveDependencies: (file, files, { hostType }) =>
        hostType === "js" ? [...new Set([file, ...files])] : files,
    },
  },
  environments: {
    client: {
      // List the workers explicitly, because the dev server does not scan them for dependencies.
      optimizeDeps: {
        entries: ["*.html", "src/ui/**/*.html", "src/{worker/host,lab}/*-worker.ts"],
      },
      build: {
        rolldownOptions: {
          treeshake,
          preserveEntrySignatures: "allow-extension",
          output: {
            codeSplitting: {
              includeDependenciesRecursively: false,
              groups: [{ name: stageOf }],
            },
          },
        },
      },
    },
    // The village is built separately, so that neither page loads code that only the other uses.
    village: {
      ...onlyBuilt,
      build: {
        emptyOutDir: false,
        copyPublicDir: false,
        rolldownOptions: { input: "village.html", treeshake },
      },
    },
    embed: embedScript("src/ui/embed/loader.ts", "embed.js"),
    embedFrame: embedScript("src/ui/embed/frame.ts", "embed-frame.js"),
    ssr: {
      // Of these packages, a small part is used, and Node would load all the rest at each start.
      resolve: { noExternal: ["valibot", "@panva/hpke-noble", "@noble/post-quantum"] },
      build: {
        ssr: true,
        outDir: "dist/server",
        copyPublicDir: false,
        rolldownOptions: {
          treeshake: { moduleSideEffects: "no-external" },
          // The command and the library share their chunks, so a plugin that imports the library
          // uses the same modules as the server.
          input: {
            main: "src/server/main.ts",
            library: "src/library/node.ts",
            server: "src/library/server.ts",
            testing: "src/library/testing.ts",
          },
          output: {
            chunkFileNames: "[name]-[hash].js",
            // Every command first reads its options. Node is slow to load many small files.
            codeSplitting: {
              groups: [
                { name: "options", test: sharedOptionModules },
                {
                  name: "server-options",
                  test: /server.(options.options|admin.command-line)\.ts$/,
                },
              ],
            },
          },
        },
      },
    },
  },
  worker: {
    format: "es",
    plugins: () => [slimMqtt(), listChunks()],
    // The worker's file name has no hash, so that pages of different builds connect to the same
    // SharedWorker and can detect the mismatch.
    rolldownOptions: { treeshake, output: { entryFileNames: "[name].js", comments: false } },
  },
  server: {
    // Serve only sources, because the checkout may contain a data folder with the residents' souls.
    fs: { allow: ["src", "public", "node_modules", "index.html", "village.html"] },
  },
});
