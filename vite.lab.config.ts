/**
 * Configures `npm run build:lab`, which builds the lab into dist/lab. The lab shares no files with
 * the app, and all its URLs are relative, so the folder works under any path of any static host.
 */
import { resolve } from "node:path";
import { defineConfig, type Plugin } from "vite";
import solid from "vite-plugin-solid";
import { computeBuildId, repeatableImports } from "./scripts/loading-plugins.ts";
import { labPolicy } from "./src/shared/lab-policy.ts";

/** Puts the policy into the page, because many static hosts cannot send headers. */
const contentSecurityPolicy: Plugin = {
  name: "content-security-policy",
  transformIndexHtml: (html) =>
    html.replace(
      "<title>",
      `<meta http-equiv="Content-Security-Policy" content="${labPolicy}" />\n    <title>`,
    ),
};

export default defineConfig({
  root: "src/ui/lab",
  base: "./",
  // Resolve absolute paths as the app's build and the development server do.
  resolve: { alias: { "/src": resolve("src") } },
  plugins: [
    solid({ solid: { moduleName: "/src/ui/base/dom-guard.ts" } }),
    contentSecurityPolicy,
    repeatableImports(),
  ],
  define: { injectedBuildId: computeBuildId() },
  build: {
    outDir: resolve("dist/lab"),
    emptyOutDir: true,
    // The polyfill calls `fetch`, which the policy forbids.
    modulePreload: { polyfill: false },
  },
  worker: { format: "es", plugins: () => [repeatableImports()] },
});
