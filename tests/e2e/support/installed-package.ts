/** Packs the project, and installs the package into an empty folder. */
import { execSync, spawnSync } from "node:child_process";
import { mkdtempSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

export const { version } = JSON.parse(readFileSync("package.json", "utf8"));
export const archive = `nara-tab-${version}.tgz`;

export const runIn = (cwd: string, command: string): string =>
  execSync(command, { cwd, encoding: "utf8", stdio: "pipe" });

/** Returns what a strict compiler says about a file and about all the declarations that it imports. */
export function findTypeErrors(folder: string, file: string): string {
  const options =
    "--ignoreConfig --noEmit --strict --skipLibCheck false --module nodenext --target es2022 --jsx react-jsx";
  const command = `"${resolve("node_modules/.bin/tsc")}" ${options} ${file}`;
  const { stdout, stderr } = spawnSync(command, { cwd: folder, encoding: "utf8", shell: true });
  return stdout + stderr;
}

/** Returns a folder outside the project, so that Node cannot resolve the project's dependencies. */
export function installPackage(): string {
  const folder = mkdtempSync(join(tmpdir(), "nara-package-"));
  runIn(".", `npm run package --ignore-scripts -- --pack-destination "${folder}"`);
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  runIn(folder, `npm install --prefer-offline --no-audit --no-fund ./${archive}`);
  return folder;
}
