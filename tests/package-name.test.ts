/**
 * No command that we document or print may fetch the name `nara-tab` from the registry, even after a
 * failed install, because anybody could publish it. `npx --no` is not enough: it fetches the manifest.
 */
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join, resolve } from "node:path";
import { expect, test } from "vitest";
import { findLauncher } from "../src/relay/process/advice.ts";

/** A package manager's command, up to the name as an operand. A path or a tarball is not the name. */
const commandWithName =
  /\b(?:npx|pnpx|bunx|(?:npm|pnpm|yarn|bun)\s+(?!start|run|uninstall))[^`&|;\n]*?(?<=[\s"']|--package=|npm:)nara-tab(?![\w./-])/g;

function findFetches(text: string): string[] {
  // A shell line may be continued, and a code span may be wrapped.
  const unwrapped = text
    .replaceAll("\\\n", " ")
    .replace(/(?<!`)`[^`]+`(?!`)/g, (span) => span.replaceAll("\n", " "));
  const commands = [text, unwrapped].flatMap((version) => version.match(commandWithName) ?? []);
  return [...new Set(commands)].filter((command) => !/^np[mx] (.* )?--offline /.test(command));
}

test.each([
  "npx nara-tab",
  "npx --no -- nara-tab --version",
  "npx --prefer-offline nara-tab",
  "npx nara-tab --offline",
  "npx --package=nara-tab@1 something",
  "npx --offline nara-tab status && npx nara-tab",
  "npm install --global \\\n  nara-tab",
  "Run `npm exec\nnara-tab`.",
  'npm i valibot "nara-tab"',
  "pnpm dlx nara-tab",
])("%j would fetch the name", (text) => {
  expect(findFetches(text)).toHaveLength(1);
});

test("no document, example, script or message has a command that fetches the name", () => {
  const folders = [".github", "bench", "deploy", "docs", "entries", "examples", "scripts", "src"];
  const paths = folders
    .flatMap((folder) =>
      readdirSync(folder, { recursive: true, encoding: "utf8" }).map((name) => join(folder, name)),
    )
    .concat(readdirSync(".").filter((name) => /\.(md|yaml)$|^Dockerfile$/.test(name)))
    .filter((path) => statSync(path).isFile());
  expect(paths).toEqual(expect.arrayContaining(["README.md", join("docs/how-to/installing.md")]));
  const fetches = paths.flatMap((path) =>
    findFetches(readFileSync(path, "utf8")).map((command) => `${path}: ${command}`),
  );
  expect(fetches).toEqual([]);
});

test("however the program was started, its advice does not fetch the name", () => {
  const scripts = ["node_modules/.bin/nara-tab", "../_npx/1f2e/node_modules/.bin/nara-tab"];
  const launchers = ["npx", "start", "dev", "other", undefined].flatMap((event) =>
    scripts.map((script) =>
      findLauncher({ npm_lifecycle_event: event, npm_package_name: "nara-tab" }, resolve(script)),
    ),
  );
  expect(launchers.flatMap(findFetches)).toEqual([]);
});
