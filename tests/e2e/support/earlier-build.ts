/** Builds a commit from the project's history. The build is cached in the temporary folder. */
import { execFileSync, spawnSync } from "node:child_process";
import { existsSync, mkdtempSync, renameSync, rmSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

/** Builds the commit unless it is cached, and returns its `dist` folder, for `startServerOf`. */
export function buildCommit(commit: string): string {
  const cached = join(tmpdir(), `nara-tab-build-${commit}`);
  if (existsSync(join(cached, "dist", "server", "main.js"))) return join(cached, "dist");
  if (spawnSync("git", ["cat-file", "-e", `${commit}^{commit}`]).status !== 0) {
    throw new Error(
      `This test needs commit ${commit}. In a shallow clone, run: git fetch --unshallow`,
    );
  }
  // Build in a scratch folder and rename it at the end, so that an interrupted build is never
  // cached.
  const folder = mkdtempSync(`${cached}-`);
  const run = (command: string, ...options: string[]) =>
    execFileSync(command, options, { cwd: folder, env: { ...process.env, NODE_ENV: undefined } });
  execFileSync("git", ["archive", "--output", join(folder, "source.tar"), commit]);
  run("tar", "-xf", "source.tar");
  run("npm", "ci", "--no-audit", "--no-fund");
  run("npm", "run", "build");
  rmSync(cached, { recursive: true, force: true });
  renameSync(folder, cached);
  return join(cached, "dist");
}
