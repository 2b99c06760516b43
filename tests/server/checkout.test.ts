/** Tests the README's commands in checkouts that were made with other settings of Git and npm. */
import { execFileSync, spawnSync } from "node:child_process";
import { cpSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { foldersForFile } from "./support/fixtures.ts";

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
    "tests/fixtures/v0/passkey.json",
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

test.for(["start", "test", "build"])(
  "without the development dependencies, npm run %s says how to install them",
  (script) => {
    const cwd = copyToNewFolder("package.json", "scripts", "public");
    mkdirSync(join(cwd, "src"));
    const { status, stderr } = spawnSync("npm", ["run", script], { cwd, encoding: "utf8" });
    expect(stderr).toContain('Run "npm install --include=dev"');
    expect(status).toBe(1);
  },
);
