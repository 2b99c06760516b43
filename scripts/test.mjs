/**
 * `npm test` and `npm run test:slow`: runs all steps of the suite that the argument names, even if one
 * fails, and prints a summary.
 */
import { spawn } from "node:child_process";
import { once } from "node:events";
import "./require-dev-dependencies.mjs";
import { suites } from "./test-suites.mjs";

const [suiteName = "", ...extraArguments] = process.argv.slice(2);
const suite = suites[suiteName];
if (suite === undefined) throw new Error(`Name a suite: ${Object.keys(suites).join(" or ")}.`);
const { stages, hint = "" } = suite;

if (extraArguments.length > 0) {
  console.error(
    `"${suite.command}" takes no arguments. To select tests, run "npx vitest run FILE".`,
  );
  process.exit(1);
}

// With the SQLite driver for older versions, a closed database stays open until it is
// garbage-collected, and Windows cannot delete or rename an open database.
const [major = 0, minor = 0] = process.versions.node.split(".").map(Number);
if (process.platform === "win32" && major * 1000 + minor < 24_015) {
  console.error(`On Windows, the tests need Node 24.15 or later, but this is ${process.version}.`);
  process.exit(1);
}

// The tests choose their own options and build mode, whatever the user's shell exports.
for (const name of Object.keys(process.env))
  if (/^(NARA_TAB_.*|VITE_.*|PORT|NODE_ENV)$/.test(name)) delete process.env[name];

const summary = new Map(stages.flatMap(Object.keys).map((name) => [name, "not run"]));
const timeSince = (/** @type {number} */ startMs) =>
  `${Math.round((performance.now() - startMs) / 1000)} s`;

async function runStep(/** @type {[string, string]} */ [name, command]) {
  const startMs = performance.now();
  const [code] = await once(spawn(command, { shell: true, stdio: "inherit" }), "exit");
  summary.set(name, `${code === 0 ? "passed" : "FAILED"} in ${timeSince(startMs)}`);
  if (code !== 0) process.exitCode = 1;
}

for (const steps of stages) {
  await Promise.all(Object.entries(steps).map(runStep));
  // Only a failed build keeps the later steps from running.
  if (summary.get("Build")?.startsWith("FAILED")) break;
}

console.log();
for (const [name, result] of summary) console.log(`  ${name.padEnd(32)}${result}`);
console.log(
  process.exitCode
    ? "\n  Failed. The errors are above.\n"
    : `\n  Passed in ${timeSince(0)}. ${hint}\n`,
);
