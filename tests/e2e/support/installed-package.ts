/** Packs the project, and installs the package into an empty folder. */
import { execSync } from "node:child_process";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join } from "node:path";

export const { version } = JSON.parse(readFileSync("package.json", "utf8"));
export const archive = `nara-tab-${version}.tgz`;

export const runIn = (cwd: string, command: string): string =>
  execSync(command, { cwd, encoding: "utf8", stdio: "pipe" });

/** Returns a folder outside the project, so that Node cannot resolve the project's dependencies. */
export function installPackage(): string {
  const folder = mkdtempSync(join(tmpdir(), "nara-package-"));
  runIn(".", `npm pack --pack-destination "${folder}"`);
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  runIn(folder, `npm install --prefer-offline --no-audit --no-fund ./${archive}`);
  return folder;
}
