/** Builds the library into dist/library, for `import` and for `require`. `tsc` has written its types before. */
import { copyFileSync, rmSync } from "node:fs";
import { dts } from "rolldown-plugin-dts";
import { build } from "vite";

// Packages are not bundled. Everything else is built as for a browser, so that it runs everywhere.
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
