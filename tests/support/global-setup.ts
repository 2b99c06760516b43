/** Prepares what the tests that start programs need, once for each run of Vitest or Playwright. */
import { mkdirSync, renameSync, writeFileSync } from "node:fs";
import { dirname } from "node:path";
import { fileURLToPath } from "node:url";
import { build, type Rolldown } from "vite";
import buildIfNeeded from "../e2e/support/build-if-needed.ts";
import { preloadUrl } from "./seeds/seeded-process.ts";

export default async function setUp(): Promise<void> {
  buildIfNeeded();
  const { NODE_ENV } = process.env;
  await bundlePreload();
  // Vite sets the variable if it is missing, and the tests' programs would inherit it.
  if (NODE_ENV === undefined) delete process.env.NODE_ENV;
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
