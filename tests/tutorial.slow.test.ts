import { spawnSync } from "node:child_process";
import { cpSync, mkdtempSync, readFileSync, rmSync, symlinkSync } from "node:fs";
import { tmpdir } from "node:os";
import { join, resolve } from "node:path";
import { expect, onTestFinished, test } from "vitest";
import { followTutorial } from "./support/follow-tutorial.ts";

test("the guide's built-in service patches six files, compiles, and passes its test", () => {
  const folder = mkdtempSync(join(tmpdir(), "nara-tutorial-"));
  onTestFinished(() => rmSync(folder, { recursive: true }));
  for (const path of [
    "entries",
    "src",
    "tests",
    "bench",
    "scripts",
    "package.json",
    "tsconfig.json",
  ]) {
    cpSync(path, join(folder, path), { recursive: true });
  }
  symlinkSync(resolve("node_modules"), join(folder, "node_modules"), "junction");

  const tutorial = readFileSync("docs/how-to/adding-a-service.md", "utf8");
  expect(followTutorial(tutorial, folder)).toHaveLength(6);

  for (const command of ["npx tsc --checkers 1", "npx vitest run knocks"]) {
    const { status, stdout } = spawnSync(command, { cwd: folder, shell: true, encoding: "utf8" });
    expect(status, stdout).toBe(0);
  }
});
