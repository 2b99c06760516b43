/**
 * Checks the tables that list the tests of each promise and each use: the tests exist, and `.ci/run`
 * runs at least one in each row. Vitest and Playwright themselves say which files its commands select.
 */
import { execFile } from "node:child_process";
import { existsSync, readFileSync } from "node:fs";
import { relative, sep } from "node:path";
import { promisify } from "node:util";
import type { JSONReport } from "@playwright/test/reporter";
import { beforeAll, expect, test } from "vitest";
import { suites } from "../scripts/test-suites.mjs";

const read = (path: string): string => readFileSync(path, "utf8");
const scripts: Record<string, string> = JSON.parse(read("package.json")).scripts;
const threatModel = read("docs/explanation/threat-model.md");

/** Returns the rows of the table whose first column has this heading. A path may name a folder. */
function rowsOf(document: string, heading: string): { name: string; paths: string[] }[] {
  const [table = ""] = document.split("\n\n").filter((text) => text.startsWith(`| ${heading} |`));
  const [_heading, _rule, ...rows] = table.trim().split("\n");
  return rows.map((row) => {
    const [, name = "", tests = ""] = row.split("|");
    const paths = [...tests.matchAll(/`(.+?)`/g)].map(([, path]) => `tests/${path}`);
    return { name: name.trim(), paths };
  });
}

const promises = rowsOf(threatModel, "promise");
const uses = rowsOf(read("docs/explanation/testing.md"), "use");

/** Splits shell text into commands, and replaces npm scripts and suites with their own commands. */
function commandsIn(text: string): string[] {
  return text.split(/\n|&+/).flatMap((line) => {
    const command = line.trim().replace(/^npx /, "");
    const script = scripts[/^npm (?:run )?(\S+)$/.exec(command)?.[1] ?? ""];
    if (script !== undefined) return commandsIn(script);
    const suite = suites[/^node scripts\/test\.mjs (\w+)$/.exec(command)?.[1] ?? ""];
    return suite ? suite.stages.flatMap(Object.values).flatMap(commandsIn) : command;
  });
}

async function jsonFrom(program: string, args: readonly string[]) {
  const options = { maxBuffer: 2 ** 26 };
  const { stdout } = await promisify(execFile)(process.execPath, [program, ...args], options);
  return JSON.parse(stdout);
}

/** Returns the test files that a command runs, as paths from the root of the repository. */
async function filesRunBy(command: string): Promise<string[]> {
  const [program, action, ...args] = command.split(" ");
  const fromRoot = (path: string): string => relative(".", path).replaceAll(sep, "/");
  if (program === "vitest" && action === "run") {
    const listing = ["list", ...args, "--filesOnly", "--json"];
    const files: { file: string }[] = await jsonFrom("node_modules/vitest/vitest.mjs", listing);
    return files.map(({ file }) => fromRoot(file));
  }
  if (program === "playwright" && action === "test") {
    const listing = ["test", ...args, "--list", "--reporter=json"];
    const list: JSONReport = await jsonFrom("node_modules/@playwright/test/cli.js", listing);
    return list.suites.map(({ file }) => fromRoot(`${list.config.rootDir}/${file}`));
  }
  return [];
}

let filesInCi: string[];
beforeAll(async () => {
  filesInCi = (await Promise.all(commandsIn(read(".ci/run")).map(filesRunBy))).flat();
});

test("the workflow has a job for each suite", () => {
  const [, suitesOfScript = ""] = /^all=\((.+)\)$/m.exec(read(".ci/run")) ?? [];
  expect(read(".github/workflows/ci.yml")).toContain(
    `suite: [${suitesOfScript.replaceAll(" ", ", ")}]`,
  );
});

test("each promise of the threat model has a row", () => {
  const numbers = [...threatModel.matchAll(/^\*\*(\d+)\. /gm)].map(([, number]) => number);
  expect(numbers).not.toEqual([]);
  expect(promises.map(({ name }) => name)).toEqual(numbers);
});

test("each use and each deployment has a row", () => {
  expect(uses.map(({ name }) => name)).toEqual([
    "Opening the page",
    "Installing it on a phone",
    "Embedding",
    "Static host",
    "Relay",
    "Server",
  ]);
});

test.for([...promises, ...uses])("the tests of $name exist, and CI runs one", ({ paths }) => {
  expect(paths.filter((path) => !existsSync(path))).toEqual([]);
  const isInCi = (path: string): boolean =>
    filesInCi.some((file) => (path.endsWith("/") ? file.startsWith(path) : file === path));
  expect(paths.some(isInCi), `.ci/run runs none of ${paths.join(", ")}`).toBe(true);
});
