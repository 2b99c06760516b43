/**
 * Builds the library for browsers, and the type declarations of all entry points, into
 * dist/library.
 */
import { execFileSync } from "node:child_process";
import { rmSync } from "node:fs";
import { dts } from "rolldown-plugin-dts";
import { build, runnerImport } from "vite";
import { slimMqtt } from "./mqtt/plugin.mjs";

// Node 20 cannot import TypeScript.
/** @type {{ module: typeof import("./licences-plugin.ts") }} */
const { module: licences } = await runnerImport("./scripts/licences-plugin.ts");

// Leave npm packages external. All other code is built for the browser target, so that it runs in
// any runtime.
const external = /^[@a-z][^:]*$/;

await build({
  configFile: false,
  publicDir: false,
  logLevel: "error",
  build: {
    outDir: "dist/library",
    minify: false,
    lib: { entry: "src/library/index.ts", formats: ["es"], fileName: "index" },
    rolldownOptions: { external },
  },
});
// A page without a bundler needs one module that includes the npm packages.
await build({
  configFile: false,
  publicDir: false,
  logLevel: "error",
  plugins: [slimMqtt(), licences.writeLicences()],
  build: {
    outDir: "dist/library",
    emptyOutDir: false,
    lib: { entry: "src/library/index.ts", formats: ["es"], fileName: "browser" },
    rolldownOptions: { output: { codeSplitting: false, minify: true } },
  },
});
// Write a declaration for each module into dist/types, and bundle those. `npm run check` checks types.
const tsc = "node_modules/@typescript/native/bin/tsc";
execFileSync(process.execPath, [tsc, "-p", "tsconfig.library.json", "--noCheck"], {
  stdio: "inherit",
});
await build({
  configFile: false,
  publicDir: false,
  logLevel: "error",
  plugins: [dts({ dtsInput: true, emitDtsOnly: true })],
  oxc: false,
  build: {
    outDir: "dist/library",
    emptyOutDir: false,
    minify: false,
    lib: {
      entry: ["index", "server", "testing", "react"].map(
        (name) => `dist/types/library/${name}.d.ts`,
      ),
      formats: ["es"],
    },
    rolldownOptions: {
      external,
      // `await using` needs these types, which a project with an older target does not include.
      output: { banner: '/// <reference lib="esnext.disposable" />' },
    },
  },
});
rmSync("dist/types", { recursive: true });
