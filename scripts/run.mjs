/**
 * Bundles a TypeScript program and runs it in Node. Node's own options are passed to the child
 * process.
 *
 *     node --expose-gc scripts/run.mjs tests/sim/main.ts --naras 50
 */
import { spawnSync } from "node:child_process";
import { mkdirSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { fileURLToPath } from "node:url";
import { build } from "vite";

const root = fileURLToPath(new URL("..", import.meta.url));
const [entry, ...options] = process.argv.slice(2);
if (entry === undefined) throw new Error("Usage: node scripts/run.mjs FILE.ts [OPTIONS]");

// Dependencies are not bundled, so write the bundle to a folder from which Node can resolve them.
const cache = join(root, "node_modules", ".cache");
mkdirSync(cache, { recursive: true });
const outDir = mkdtempSync(join(cache, "run-"));
try {
  const output = { entryFileNames: "main.mjs", chunkFileNames: "[name]-[hash].mjs" };
  await build({
    root,
    configFile: false,
    publicDir: false,
    logLevel: "warn",
    build: { ssr: entry, outDir, target: "node20", rolldownOptions: { output } },
  });
  const program = [...process.execArgv, join(outDir, "main.mjs"), ...options];
  const { status } = spawnSync(process.execPath, program, { cwd: root, stdio: "inherit" });
  process.exitCode = status ?? 1;
} finally {
  rmSync(outDir, { recursive: true, force: true });
}
