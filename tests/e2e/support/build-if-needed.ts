import { execFileSync } from "node:child_process";
import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { build, type Rolldown } from "vite";
import { preloadUrl } from "../../support/seeds/seeded-process.ts";

/**
 * Builds the page and the server if they are out of date. The tests run against that build, as `npm
 * start` does.
 */
export default async function buildIfNeeded(): Promise<void> {
  execFileSync(process.execPath, ["scripts/build-if-needed.mjs"], { stdio: "inherit" });
  await bundlePreload();
}

/** Bundles the module that seeds the tests' programs, because Node 20 cannot import TypeScript. */
async function bundlePreload(): Promise<void> {
  const { output } = (await build({
    configFile: false,
    publicDir: false,
    logLevel: "error",
    ssr: { noExternal: true },
    build: { ssr: "tests/support/seeds/preload.ts", write: false },
  })) as Rolldown.RolldownOutput;
  // Another test run may be reading the file.
  const path = fileURLToPath(preloadUrl());
  mkdirSync(dirname(path), { recursive: true });
  writeFileSync(`${path}.${process.pid}`, output[0].code);
  renameSync(`${path}.${process.pid}`, path);
}
