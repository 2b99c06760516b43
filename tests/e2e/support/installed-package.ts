/** Installs the project into an empty folder, in each of the ways that npm offers. */
import { execSync, spawnSync } from "node:child_process";
import { cpSync, existsSync, mkdtempSync, readdirSync, readFileSync, writeFileSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

export const { version } = JSON.parse(readFileSync("package.json", "utf8"));
const archive = `nara-tab-${version}.tgz`;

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
export function createProject(): string {
  const folder = mkdtempSync(join(tmpdir(), "nara-package-"));
  writeFileSync(join(folder, "package.json"), '{ "type": "module" }');
  return folder;
}

/** Packs the project into `folder`, and returns the tarball's path. */
export function packInto(folder: string): string {
  runIn(".", `npm run package --ignore-scripts -- --pack-destination "${folder}"`);
  return join(folder, archive);
}

/** Commits the working tree to a new repository in `folder`, and returns its Git URL. */
export function commitInto(folder: string): string {
  const repository = join(folder, "repository");
  const files = runIn(".", "git ls-files -z --cached --others --exclude-standard").split("\0");
  for (const file of files.filter(existsSync)) cpSync(file, join(repository, file));
  // In a Git hook, the inherited environment would select this project's repository.
  const options = { cwd: repository, env: { PATH: process.env.PATH }, stdio: "pipe" } as const;
  execSync("git init && git add .", options);
  execSync("git -c user.name=test -c user.email=test@example.com commit --message test", options);
  return `git+${pathToFileURL(repository)}`;
}

export const npmFlags = ["--prefer-offline", "--no-audit", "--no-fund"];

/** Returns a new project that depends on the package. */
export function installPackage(createSource = packInto): string {
  const folder = createProject();
  runIn(folder, `npm install ${npmFlags.join(" ")} "${createSource(folder)}"`);
  return folder;
}
