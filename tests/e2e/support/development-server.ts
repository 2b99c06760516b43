/** Runs `npm run dev` in a copy of the sources that has never been built. */
import { cpSync, mkdtempSync, rmSync } from "node:fs";
import { join } from "node:path";
import { type Program, startProgram } from "./program.ts";

const sources = [
  "entries",
  "src",
  "scripts",
  "public",
  "index.html",
  "village.html",
  "vite.config.ts",
];
const manifests = ["package.json", "package-lock.json", "tsconfig.json"];

export function createDevelopmentServer() {
  // The copy finds its dependencies in a parent folder. Vite would not watch it in test-results/.
  const folder = mkdtempSync(join("dist", "a checkout "));
  for (const name of [...sources, ...manifests])
    cpSync(name, join(folder, name), { recursive: true });

  let program: Program | undefined;
  const stop = async () => program?.stop();
  return {
    folder,
    output: (): string => program?.output() ?? "",
    async start(...options: readonly string[]): Promise<void> {
      const args = ["scripts/dev/main.mjs", "--plaza-tcp", "off", ...options];
      program = await startProgram(process.execPath, args, /Ctrl\+C/, { cwd: folder });
    },
    stop,
    async [Symbol.asyncDispose](): Promise<void> {
      await stop();
      rmSync(folder, { recursive: true });
    },
  };
}
