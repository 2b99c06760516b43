/**
 * Builds the library into dist/library, as ESM and CommonJS. Run `tsc` first: this script bundles
 * the declarations from dist/types.
 */
import { copyFileSync, rmSync } from "node:fs";
import { dts } from "rolldown-plugin-dts";
import { build } from "vite";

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
    lib: { entry: "src/index.ts", formats: ["es", "cjs"], fileName: "index" },
    rolldownOptions: { external },
  },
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
    lib: { entry: { index: "dist/types/index.d.ts" }, formats: ["es"] },
    rolldownOptions: { external },
  },
});
copyFileSync("dist/library/index.d.ts", "dist/library/index.d.cts");
rmSync("dist/types", { recursive: true });
