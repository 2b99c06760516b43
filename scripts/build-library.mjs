/**
 * Builds the npm package (docs/tutorials/library.md) into dist/library, with all its dependencies inside.
 *
 *     npm run build:library && npm pack ./dist/library
 */
import { spawnSync } from "node:child_process";
import { copyFileSync, readFileSync, writeFileSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { rolldown } from "rolldown";
import { dts } from "rolldown-plugin-dts";
import { buildAlone, inBundleFolder, root } from "./bundle.mjs";

const folder = join(root, "dist", "library");

await buildAlone({
  outDir: folder,
  emptyOutDir: true,
  target: "es2022",
  minify: false,
  lib: { entry: join(root, "src", "library", "library.ts"), formats: ["es"], fileName: "nara" },
  rolldownOptions: { output: { codeSplitting: false } },
});
await inBundleFolder("types", async (types) => {
  declareTypes(types);
  const bundle = await rolldown({
    input: { nara: join(types, "library", "library.d.ts") },
    plugins: [dts({ dtsInput: true, emitDtsOnly: true })],
  });
  await bundle.write({ dir: folder });
});

const { name, version, description, license } = JSON.parse(
  readFileSync(join(root, "package.json"), "utf8"),
);
const manifest = {
  name,
  version,
  description,
  license,
  type: "module",
  exports: { types: "./nara.d.ts", default: "./nara.js" },
  engines: { node: ">=22" },
};
writeFileSync(join(folder, "package.json"), `${JSON.stringify(manifest, null, 2)}\n`);
copyFileSync(join(root, "docs", "library.md"), join(folder, "README.md"));
copyFileSync(join(root, "LICENSE"), join(folder, "LICENSE"));

/**
 * Writes one file with types for each source.
 *
 * @param {string} outDir
 */
function declareTypes(outDir) {
  const manifest = createRequire(import.meta.url).resolve("typescript/package.json");
  const compiler = join(dirname(manifest), "bin", "tsc");
  const config = join(root, "tsconfig.library.json");
  const { status } = spawnSync(process.execPath, [compiler, "-p", config, "--outDir", outDir], {
    stdio: "inherit",
  });
  if (status !== 0) throw new Error("The types of the library could not be written.");
}
