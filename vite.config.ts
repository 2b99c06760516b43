import { minify } from "terser";
import { defineConfig, type Plugin } from "vite";
import { VitePWA } from "vite-plugin-pwa";
import solid from "vite-plugin-solid";
import { internalNames, sourcesIn } from "./scripts/internal-names.ts";

/**
 * The nara's worker has the same name in all builds, so that pages of the last build and of this one
 * find the same SharedWorker. There they notice that their builds differ (src/worker/protocol.ts).
 */
const namesOfWorkers = ({ name }: { readonly name: string }) =>
  name === "nara-worker" ? "nara-worker.js" : "assets/[name]-[hash].js";

/** Some 3 KB gzip less than the preset minifier alone; the worker has a budget of 140 KB. */
const terse: Plugin = {
  name: "terse",
  apply: "build",
  async renderChunk(code, { name }) {
    // It comes minified, and takes this plugin long.
    if (name.startsWith("mqtt")) return null;
    const { code: shorter } = await minify(code, {
      module: true,
      ecma: 2020,
      // The result compresses better if terser inlines no functions, and leaves statements as they are.
      compress: {
        passes: 3,
        pure_getters: true,
        keep_fargs: false,
        inline: 0,
        join_vars: false,
        booleans: false,
        sequences: false,
        conditionals: false,
        lhs_constants: false,
      },
    });
    return shorter === undefined ? null : { code: shorter, map: null };
  },
};

/** The most common letter in the worker's code is the first. */
const lettersByFrequency = "etnrisoacludfmhpgvbywkx";

/** e, t, n, …, ee, te, ne, … */
const nthVariableName = (index: number): string =>
  lettersByFrequency.charAt(index % lettersByFrequency.length) +
  (index < lettersByFrequency.length
    ? ""
    : nthVariableName(Math.floor(index / lettersByFrequency.length) - 1));

/**
 * Variable names of common letters save 0.1 KB gzip, and short names of internal methods more than 1 KB.
 * This runs last, because Vite's minifier renames all variables.
 */
const shortenNames: Plugin = {
  name: "shorten-names",
  apply: "build",
  async generateBundle(_, files) {
    const scripts = Object.values(files).filter((file) => file.type === "chunk");
    const worker = scripts.find(({ name }) => name === "nara-worker");
    if (worker === undefined) return;
    const laterCode = scripts.filter((script) => script !== worker).map(({ code }) => code);
    const methods = internalNames({
      declarations: sourcesIn("nara"),
      script: worker.code,
      otherCode: [...laterCode, ...["ui", "worker", "tunnel"].map(sourcesIn)].join("\n"),
    });
    const nth_identifier = { get: nthVariableName };
    const regex = new RegExp(`^(${methods.join("|")})$`);
    const { code } = await minify(worker.code, {
      module: true,
      ecma: 2020,
      compress: false,
      mangle: { nth_identifier, properties: { regex, nth_identifier } },
    });
    worker.code = code ?? worker.code;
  },
};

/** Chromium then compiles the page's script while it downloads, instead of later on the main thread. */
const compileEarly: Plugin = {
  name: "compile-early",
  generateBundle: {
    // The comment must be the first line, and Vite adds a first line of its own.
    order: "post",
    handler(_, files) {
      for (const file of Object.values(files)) {
        if (file.type === "chunk" && file.isEntry) {
          file.code = `//# allFunctionsCalledOnLoad\n${file.code}`;
        }
      }
    },
  },
};

/** Writes the names of all files of the app into the service worker, which stores them. */
const serviceWorker = VitePWA({
  strategies: "injectManifest",
  srcDir: "src/worker",
  filename: "service-worker.ts",
  // The page registers it (src/worker/app-updates.ts), and public/ has the manifest.
  injectRegister: false,
  manifest: false,
  injectManifest: {
    globPatterns: ["**/*.{css,html,js,svg}"],
    // These are for other websites.
    globIgnores: ["embed*"],
    rollupFormat: "iife",
  },
  integration: {
    configureCustomSWViteBuild: (build) => {
      build.logLevel = "warn";
    },
  },
});

export default defineConfig({
  plugins: [solid(), compileEarly, serviceWorker],
  server: {
    fs: {
      // Vite's own list, and the souls of the residents.
      deny: [
        ...[".env", ".env.*", "*.{crt,pem,key,p12,pfx,cer,der}", ".npmrc", ".yarnrc.yml"],
        ...["**/.git/**", "**/.nara/**"],
      ],
    },
  },
  define: { buildTimeS: Math.floor(Date.now() / 1000) },
  build: {
    outDir: "dist/page",
    emptyOutDir: true,
    manifest: true,
    target: "es2022",
    modulePreload: { polyfill: false },
    rolldownOptions: {
      checks: { pluginTimings: false },
      output: {
        // One file for all that the first paint needs: it compresses better than eight small ones.
        codeSplitting: { groups: [{ name: "first-paint", tags: ["$initial"] }] },
      },
    },
  },
  worker: {
    format: "es",
    plugins: () => [terse, shortenNames],
    rolldownOptions: {
      checks: { pluginTimings: false },
      // Remove unused property reads and inline constants. Both make the worker smaller.
      treeshake: { propertyReadSideEffects: false, unknownGlobalSideEffects: false },
      optimization: { inlineConst: { mode: "all", pass: 2 } },
      // Annotations are for bundlers, and none reads the built worker.
      output: {
        entryFileNames: namesOfWorkers,
        // Code that the worker shares with scripts that it loads later stays in the worker.
        codeSplitting: { groups: [{ name: "nara-worker", tags: ["$initial"] }] },
        topLevelVar: true,
        comments: { annotation: false },
      },
    },
  },
});
