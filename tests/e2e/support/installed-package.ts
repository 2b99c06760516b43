/** Installs the project into an empty folder, in each of the ways that npm offers. */
import { execSync, spawnSync } from "node:child_process";
import {
  cpSync,
  existsSync,
  mkdirSync,
  mkdtempSync,
  readdirSync,
  readFileSync,
  writeFileSync,
} from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { pathToFileURL } from "node:url";

const manifest = JSON.parse(readFileSync("package.json", "utf8"));
export const { version } = manifest;
const archive = `nara-tab-${version}.tgz`;

/** Spares npm requests, without changing the documented commands. */
export const npmEnv: NodeJS.ProcessEnv = {
  ...process.env,
  npm_config_prefer_offline: "true",
  npm_config_audit: "false",
  npm_config_fund: "false",
};

export const runIn = (cwd: string, command: string, env = npmEnv): string =>
  execSync(command, { cwd, env, encoding: "utf8", stdio: "pipe" });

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

/** Copies the files that Git does not ignore into a new folder in `folder`, and returns its path. */
function copyWorkingTree(folder: string): string {
  const repository = join(folder, "repository");
  const files = runIn(".", "git ls-files -z --cached --others --exclude-standard").split("\0");
  for (const file of files.filter(existsSync)) cpSync(file, join(repository, file));
  return repository;
}

function commit(repository: string): string {
  // In a Git hook, the inherited environment would select this project's repository.
  const options = { cwd: repository, env: { PATH: process.env.PATH }, stdio: "pipe" } as const;
  execSync("git init && git add .", options);
  execSync("git -c user.name=test -c user.email=test@example.com commit --message test", options);
  return `git+${pathToFileURL(repository)}`;
}

/** Commits the working tree to the new repository `folder/repository`, and returns its Git URL. */
export const commitInto = (folder: string): string => commit(copyWorkingTree(folder));

/**
 * Like `commitInto`, but an install takes seconds, because the only development dependency is a stub
 * of Vite that copies the checkout's build. npm must still install that stub and run the scripts.
 */
export function commitWithSharedBuild(folder: string): string {
  const repository = copyWorkingTree(folder);
  const stub = {
    "package.json": '{ "name": "vite", "version": "0.0.0" }',
    "index.js": `exports.createBuilder = () => ({
      buildApp() {
        for (const part of ["library", "page", "server"])
          require("node:fs").cpSync(${JSON.stringify(resolve("dist"))} + "/" + part, "dist/" + part, { recursive: true });
      },
    });`,
  };
  mkdirSync(join(repository, "vite-stub"));
  for (const [name, text] of Object.entries(stub))
    writeFileSync(join(repository, "vite-stub", name), text);
  writeFileSync(join(repository, "scripts/build-library.mjs"), "");
  writeFileSync(
    join(repository, "package.json"),
    JSON.stringify({ ...manifest, devDependencies: { vite: "file:vite-stub" } }),
  );
  runIn(repository, "npm install --package-lock-only --ignore-scripts");
  return commit(repository);
}

/** Returns the lines of the first shell block that follows `text` in a document. */
export function commandsAfter(document: string, text: string): string[] {
  const [, ...rest] = readFileSync(document, "utf8").split(text);
  const [, block] = /^```sh\n(.*?)\n```/ms.exec(rest.join(text)) ?? [];
  if (block === undefined) throw new Error(`${document} has no commands after "${text}".`);
  return block.split("\n");
}

/** Runs all commands but the last, which starts the server, and returns the words of that one. */
export function installWith(commands: readonly string[], folder: string, env = npmEnv): string[] {
  for (const command of commands.slice(0, -1)) runIn(folder, command, env);
  return commands.slice(-1).flatMap((command) => command.split(" "));
}

/** Returns a new project that depends on the package's tarball. */
export function installPackage(): string {
  const folder = createProject();
  runIn(folder, `npm install "${packInto(folder)}"`);
  return folder;
}
