/** Tests the README's commands in checkouts that were made with other tools and settings. */
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync, symlinkSync, writeFileSync } from "node:fs";
import { delimiter, dirname, join, resolve } from "node:path";
import { expect, test } from "vitest";
import { foldersForFile } from "../support/fixtures.ts";

const newFolder = foldersForFile();

function copyToNewFolder(...paths: readonly string[]): string {
  const folder = join(newFolder(), "my projects");
  for (const path of paths) cpSync(path, join(folder, path), { recursive: true });
  return folder;
}

test("core.autocrlf changes no source, script, fixture or image", () => {
  const files = [
    "src/server/main.ts",
    ".ci/run",
    "tests/fixtures/library/identity.json",
    "public/install/icon-192.png",
  ];
  const cwd = copyToNewFolder(".gitattributes", ...files);
  // In a Git hook, the inherited environment would select this project's repository.
  const env = { PATH: process.env.PATH };
  const git = (...args: string[]) =>
    execFileSync("git", ["-c", "core.autocrlf=true", ...args], { cwd, env, stdio: "pipe" });
  git("init");
  git("add", ".");
  for (const file of files) rmSync(join(cwd, file));
  git("checkout", ".");
  const isChanged = (file: string) => !readFileSync(join(cwd, file)).equals(readFileSync(file));
  expect(files.filter(isChanged)).toEqual([]);
});

test.for(["start", "dev", "test", "build", "package", "prepare"])(
  "without the development dependencies, npm run %s says how to install them",
  (script) => {
    const cwd = copyToNewFolder("package.json", "scripts");
    const { status, stderr } = spawnSync("npm", ["run", script, "--ignore-scripts"], {
      cwd,
      encoding: "utf8",
    });
    expect(stderr).toContain('Run "npm install --include=dev"');
    expect(status).toBe(1);
  },
);

test("a package that was packed without scripts says so when it is run or imported", () => {
  const cwd = copyToNewFolder("package.json", "entries");
  const tarball = execFileSync("npm", ["pack", "--ignore-scripts", "--silent"], { cwd });
  const project = newFolder();
  const installed = join(project, "node_modules/nara-tab");
  mkdirSync(installed, { recursive: true });
  execFileSync("tar", ["-xf", String(tarball).trim(), "--strip-components=1", "-C", installed], {
    cwd,
  });
  const { bin } = JSON.parse(readFileSync("package.json", "utf8"));
  const asModule = (code: string) => ["--input-type=module", "--eval", code];
  for (const args of [
    [join(installed, bin["nara-tab"])],
    asModule('import { createNara } from "nara-tab"'),
    asModule('import { startServer } from "nara-tab/server"'),
    asModule('import "nara-tab/testing"'),
    ["--eval", 'require("nara-tab")'],
  ]) {
    const { status, stderr } = spawnSync(process.execPath, args, { cwd: project });
    expect(String(stderr), args.join(" ")).toMatch(/buil[dt].*again with --ignore-scripts=false/);
    expect(status).toBe(1);
  }
});

test("a build is repeated if a source changes, but not if npm only rewrites a file", () => {
  const cwd = copyToNewFolder("package.json", "package-lock.json", "entries", "scripts", "public");
  writeFiles(cwd, {
    "node_modules/vite/index.js": "exports.createBuilder = () => ({ buildApp() {} });",
    "scripts/build-library.mjs": "",
    "src/a.ts": "",
    "dist/library/index.js": "",
    "dist/page/index.html": "",
    "dist/server/main.js": "",
  });
  const builds = () =>
    String(spawnSync(process.execPath, ["scripts/build-if-needed.mjs"], { cwd }).stderr) !== "";
  expect(builds()).toBe(true);
  cpSync("package-lock.json", join(cwd, "package-lock.json"));
  expect(builds()).toBe(false);
  writeFiles(cwd, { "src/a.ts": "export {};" });
  expect([builds(), builds()]).toEqual([true, false]);
  rmSync(join(cwd, "dist/page"), { recursive: true });
  expect(builds()).toBe(true);
});

test("every version of Node that the package admits suits its dependencies", () => {
  const engines = ":attr(engines, [node])";
  const admits = (version: string) => `:semver(${version}, ${engines})`;
  const rejects = (version: string) => `${engines}:not(.optional):not(${admits(version)})`;
  const findNames = (selector: string): string[] =>
    JSON.parse(String(execFileSync("npm", ["query", "--package-lock-only", selector]))).map(
      ({ name }: { name: string }) => name,
    );
  expect(findNames(`:root${admits("24.0.0")} ${rejects("21.7.0")}`)).toContain("vite");
  const versions = "20.18.0 20.19.0 21.7.0 22.0.0 22.12.0 22.13.0 23.11.0 24.0.0 25.0.0 26.0.0";
  const conflicts = versions
    .split(" ")
    .map((version) => `:root${admits(version)} ${rejects(version)}`);
  expect(findNames(conflicts.join(", "))).toEqual([]);
});

function writeFiles(folder: string, files: Readonly<Record<string, string>>): void {
  for (const [path, text] of Object.entries(files)) {
    mkdirSync(dirname(join(folder, path)), { recursive: true });
    writeFileSync(join(folder, path), text, { mode: 0o755 });
  }
}

test("the style check covers the project's files, but not those of the user or their editor", () => {
  const cwd = copyToNewFolder(
    "biome.json",
    "package.json",
    ...(readFileSync("biome.json", "utf8").match(/[\w./-]+\.grit/g) ?? []),
  );
  symlinkSync(resolve("node_modules"), join(cwd, "node_modules"));
  const check = () => spawnSync("node_modules/.bin/biome", ["check"], { cwd }).status;
  writeFiles(cwd, {
    "try.mjs": "let a=1",
    "nara.json": '{"port":1}',
    ".vscode/settings.json": '{"a":1}',
    "examples/.nara/identity.json": '{"a":1}',
    "another-project/biome.json": "{}",
  });
  expect(check()).toBe(0);
  writeFiles(cwd, { "src/new.ts": "let a=1" });
  expect(check()).toBe(1);
});

test("if a check fails, npm test still runs the tests, and then fails", () => {
  const cwd = copyToNewFolder("scripts");
  writeFiles(cwd, {
    "node_modules/vite/package.json": "{}",
    "scripts/build-if-needed.mjs": "",
    "bin/npm": "exit 1",
    "bin/vitest": 'test -z "$NARA_TAB_PLAZA"',
    "bin/playwright": "exit 0",
  });
  const env = { PATH: `bin${delimiter}${process.env.PATH}`, NARA_TAB_PLAZA: "mqtt://mine" };
  const { status, stdout } = spawnSync(process.execPath, ["scripts/test.mjs", "quick"], {
    cwd,
    env,
  });
  expect(String(stdout)).toMatch(/Checks +FAILED.*server +passed.*Browser tests +passed/s);
  expect(status).toBe(1);
});

test("if a browser test fails, npm run test:slow still runs the other parts, and then fails", () => {
  const cwd = copyToNewFolder("scripts");
  writeFiles(cwd, {
    "node_modules/vite/package.json": "{}",
    "bin/npm": "exit 0",
    "bin/vitest": "exit 0",
    "bin/playwright": "exit 1",
  });
  const env = { PATH: `bin${delimiter}${process.env.PATH}` };
  const { status, stdout } = spawnSync(process.execPath, ["scripts/test.mjs", "slow"], {
    cwd,
    env,
  });
  expect(String(stdout)).toMatch(/Browser tests +FAILED.*servers +passed.*Benchmarks +passed/s);
  expect(status).toBe(1);
});

test("Biome has an exact version, because its rules change and pnpm ignores package-lock.json", () => {
  const { devDependencies } = JSON.parse(readFileSync("package.json", "utf8"));
  expect(devDependencies["@biomejs/biome"]).toMatch(/^\d+\.\d+\.\d+$/);
});

test("mqtt has an exact version, because a newer one may call a method that our stream lacks", () => {
  const { dependencies } = JSON.parse(readFileSync("package.json", "utf8"));
  expect(dependencies.mqtt).toMatch(/^\d+\.\d+\.\d+$/);
});

test("npm and pnpm have a policy for each install script", () => {
  const readJson = (path: string) => JSON.parse(readFileSync(path, "utf8"));
  const names = Object.entries<object>(readJson("package-lock.json").packages)
    .filter(([, entry]) => "hasInstallScript" in entry)
    .map(([path]) => path.replace(/.*node_modules\//, ""));
  const declared = Object.keys(readJson("package.json").allowScripts);
  expect(declared).toEqual(expect.arrayContaining(names));
  for (const name of declared) expect(readFileSync("pnpm-workspace.yaml", "utf8")).toContain(name);
});
