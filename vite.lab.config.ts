/**
 * Configures `npm run build:lab`, which builds the lab into dist/lab. The lab shares no files with
 * the app, and all its URLs are relative, so the folder works under any path of any static host.
 */

import { resolve } from "node:path";
import { defineConfig, type Plugin } from "vite";
import solid from "vite-plugin-solid";
import { writeLicences } from "./scripts/licences-plugin.ts";
import { buildForProduction, computeBuildId, markPages } from "./scripts/loading-plugins.ts";
import { labPolicy, trailingSlashScript } from "./src/shared/lab-policy.ts";

const buildId = computeBuildId();
const appUrl = process.env.VITE_APP_URL;
if (appUrl && !(/^https?:\/\//.test(appUrl) && URL.canParse(appUrl)))
  throw new Error(`VITE_APP_URL must be a URL such as https://nara.example, but is "${appUrl}".`);

/** Adds to the page what many static hosts cannot provide: the policy, and the trailing slash. */
const staticHosting: Plugin = {
  name: "static-hosting",
  transformIndexHtml: (html) =>
    html.replace("<title>", (title) =>
      [
        `<meta http-equiv="Content-Security-Policy" content="${labPolicy}" />`,
        `<script>${trailingSlashScript.source}</script>`,
        title,
      ].join("\n    "),
    ),
};

export default defineConfig({
  root: "src/ui/lab",
  base: "./",
  publicDir: false,
  // Resolve absolute paths as the app's build and the development server do.
  resolve: { alias: { "/src": resolve("src") } },
  plugins: [
    buildForProduction(),
    solid({ solid: { moduleName: "/src/ui/base/dom-guard.ts" } }),
    staticHosting,
    markPages(buildId),
    writeLicences(),
  ],
  define: { injectedBuildId: buildId },
  build: {
    outDir: resolve("dist/lab"),
    emptyOutDir: true,
    // The polyfill calls `fetch`, which the policy forbids.
    modulePreload: { polyfill: false },
  },
  worker: { format: "es" },
});
