/** Packs the project, and installs the package into an empty folder. */
import { execSync, spawnSync } from "node:child_process";
import { mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";

export const { version } = JSON.parse(readFileSync("package.json", "utf8"));
export const archive = `nara-tab-${version}.tgz`;

export const runIn = (cwd: string, command: string): string =>
  execSync(command, { cwd, encoding: "utf8", stdio: "pipe" });

export const tsc = `"${resolve("node_modules/.bin/tsc")}"`;

function outputOf(cwd: string, command: string): string {
  const { stdout, stderr } = spawnSync(command, { cwd, encoding: "utf8", shell: true });
  return stdout + stderr;
}

/** Returns what a strict compiler says about a file and about all the declarations that it imports. */
export function findTypeErrors(folder: string, file: string): string {
  const options =
    "--ignoreConfig --noEmit --strict --skipLibCheck false --module nodenext --target es2022 --jsx react-jsx";
  return outputOf(folder, `${tsc} ${options} ${file}`);
}

/** Writes the tutorials' files, compiles them with the settings of `tsc --init`, and returns the errors. */
export function compileTutorials(folder: string): string {
  for (const name of readdirSync("docs/tutorials")) {
    const tutorial = readFileSync(join("docs/tutorials", name), "utf8");
    for (const [, code = ""] of tutorial.matchAll(/^```[jt]s\n(.*?)^```/gms)) {
      const [, file] = /^\/\/ (\S+)\n/.exec(code) ?? [];
      if (file === undefined) throw new Error(`This code in ${name} has no file name:\n${code}`);
      writeFileSync(join(folder, file), code);
    }
  }
  runIn(folder, `${tsc} --init`);
  return outputOf(folder, tsc);
}

/** Returns a folder outside the project, so that Node cannot resolve the project's dependencies. */
export function installPackage(): string {
  const folder = mkdtempSync(join(tmpdir(), "nara-package-"));
  runIn(".", `npm run package --ignore-scripts -- --pack-destination "${folder}"`);
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  runIn(folder, `npm install --prefer-offline --no-audit --no-fund ./${archive}`);
  return folder;
}
