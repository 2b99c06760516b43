/**
 * `npm test`: runs its parts, even after one failed, and ends with one line, `N passed, N failed`.
 *
 *     node scripts/test.mjs             the quick parts
 *     node scripts/test.mjs more        what the quick parts leave out
 *     node scripts/test.mjs all         everything, except for engines, nats and ten-minutes
 *     node scripts/test.mjs unit e2e    these parts
 *
 * Types, lint and import rules count as one each, simulations as one per scenario. Simulations run beside
 * the unit tests, and end before the browsers start, which need a quiet machine.
 */
import { spawn } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { ensureChromium } from "./find-chromium.mjs";
import { playwrightCounts, simulationCounts, vitestCounts } from "./test-counts.mjs";

/** @import { Counts } from "./test-counts.mjs" */

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const reports = join(root, "test-results", "reports");
const require = createRequire(import.meta.url);

/** The longest part, `more-pages`, takes about 13 minutes on two slow cores. */
const maxDurationMs = 30 * 60_000;
/** After SIGTERM a program may report which tests were running. */
const graceMs = 5000;

/** This script was stopped by a signal. */
let isLeaving = false;

/** These show most mistakes. All others run with `more`. */
const quickScenarios = ["default-install", "churn", "partition", "checkpoint-day"];
const quickSimulations = ["--scenario", quickScenarios.join(), "--small"];
/** Marks the end-to-end tests that belong to `npm test`. */
const importantTag = "@important";
/** Marks the test that also needs Firefox and WebKit. */
const enginesTag = "@engines";
/** Marks end-to-end tests that take longer than all others together. They run only by their name. */
const tenMinutesTag = "@ten-minutes";

/** @type {{ readonly [part: string]: () => Promise<Counts> }} */
const parts = {
  types: () =>
    runAsOneTest(
      ["typescript", "tsc", "--noEmit"],
      ["typescript", "tsc", "-p", "tsconfig.nara.json", "--noEmit"],
    ),
  lint: () => runAsOneTest(["@biomejs/biome", "biome", "check", "--error-on-warnings", "."]),
  imports: () =>
    runAsOneTest(["vitest", "vitest", "run", "--project", "unit", "tests/import-rules.test.ts"]),
  unit: () => vitest("unit"),
  vectors: () => vitest("vectors"),
  simulations: () => simulations(runningSimulations ?? startSimulations(quickSimulations)),
  "more-simulations": moreSimulations,
  pages: () => playwright("pages", ["--grep", importantTag]),
  attacks: () => vitest("attacks"),
  networks: () => vitest("networks"),
  "more-pages": () =>
    playwright("more-pages", ["--grep-invert", `${importantTag}|${enginesTag}|${tenMinutesTag}`]),
  nats: () => vitest("nats"),
  engines: () => playwright("engines", ["--grep", enginesTag]),
  "ten-minutes": () => playwright("ten-minutes", ["--grep", tenMinutesTag]),
};

const quick = ["types", "lint", "unit", "vectors", "simulations", "pages"];
const more = ["attacks", "networks", "more-simulations", "more-pages"];
/** @type {{ readonly [name: string]: readonly string[] }} */
const groups = { quick, more, all: [...quick, ...more], e2e: ["pages", "more-pages"] };

const named = process.argv.slice(2);
const chosen = (named.length === 0 ? ["quick"] : named).flatMap((name) => groups[name] ?? [name]);
const unknown = chosen.filter((name) => !(name in parts));
if (unknown.length > 0) {
  const known = [...Object.keys(parts), ...Object.keys(groups)];
  console.error(`Unknown part: ${unknown.join(", ")}. The parts are: ${known.join(", ")}.`);
  process.exit(2);
}

/** @param {string} name */
const isChosen = (name) => chosen.includes(name);

const runningSimulations = isChosen("simulations") ? startSimulations(quickSimulations) : undefined;
const total = { passed: 0, failed: 0 };
/** @type {string[]} */
const summary = [];
/** @type {string[]} */
const allFailures = [];
for (const [name, run] of Object.entries(parts)) {
  if (!isChosen(name)) {
    continue;
  }
  console.log(`\n── ${name}`);
  const { passed, failed, notRun, failures = [] } = await run();
  total.passed += passed;
  total.failed += failed;
  summary.push(
    `${name}: ${passed} passed, ${failed} failed${notRun > 0 ? `, ${notRun} not run` : ""}`,
  );
  allFailures.push(...failures);
}
// Once more at the end, because the logs of CI keep only their last lines.
if (allFailures.length > 0) console.log(`\nFailed:\n${allFailures.join("\n\n")}`);
console.log(`\n${summary.join("\n")}`);
console.log(`${total.passed} passed, ${total.failed} failed`);
process.exitCode = total.failed > 0 ? 1 : 0;

/**
 * Runs commands that count as one test.
 *
 * @param {...[string, string, ...string[]]} commands package, program, arguments
 * @returns {Promise<Counts>}
 */
async function runAsOneTest(...commands) {
  let failed = 0;
  for (const [from, program, ...arguments_] of commands) {
    failed = (await runProgram(from, program, arguments_)) === 0 ? failed : 1;
  }
  return { passed: 1 - failed, failed, notRun: 0 };
}

/** @param {string} project */
async function vitest(project) {
  const report = freshReport(project);
  const code = await runProgram("vitest", "vitest", ["run", "--project", project], {
    TEST_REPORT: report,
  });
  return countsOf(report, code, vitestCounts);
}

/**
 * Starts simulations in the background. Their output is printed later.
 *
 * @param {readonly string[]} which
 */
function startSimulations(which) {
  const script = join(root, "scripts", "sim.mjs");
  const arguments_ = [...which, "--seed", "7", "--summary", "json"];
  let output = "";
  const onOutput = (/** @type {string} */ text) => {
    output += text;
  };
  return runNode("the simulation", [script, ...arguments_], { onOutput }).then((code) => ({
    code,
    output,
  }));
}

/**
 * @param {ReturnType<typeof startSimulations>} running
 * @returns {Promise<Counts>}
 */
async function simulations(running) {
  const { code, output } = await running;
  const lines = output.trimEnd().split("\n");
  const report = lines.pop();
  console.log(lines.join("\n"));
  return failedUnless(code === 0, simulationCounts(report ?? ""));
}

/** The other scenarios in their test size, and beside them a whole day of fifty naras. */
async function moreSimulations() {
  const others = ["all", ...quickScenarios.map((name) => `-${name}`)].join();
  const [small, day] = await Promise.all([
    simulations(startSimulations(["--scenario", others, "--small"])),
    simulations(startSimulations(["--scenario", "churn"])),
  ]);
  return {
    passed: small.passed + day.passed,
    failed: small.failed + day.failed,
    notRun: small.notRun + day.notRun,
  };
}

/**
 * @param {string} part
 * @param {readonly string[]} filter
 */
async function playwright(part, filter) {
  let chromium = "";
  try {
    chromium = ensureChromium();
  } catch (error) {
    console.error(error instanceof Error ? error.message : error);
    return { passed: 0, failed: 1, notRun: 0 };
  }
  const report = freshReport(part);
  const code = await runProgram("@playwright/test", "playwright", ["test", ...filter], {
    CHROMIUM: chromium,
    TEST_REPORT: report,
  });
  return countsOf(report, code, playwrightCounts);
}

/** @param {string} name */
function freshReport(name) {
  mkdirSync(reports, { recursive: true });
  const path = join(reports, `${name}.json`);
  rmSync(path, { force: true });
  return path;
}

/**
 * @template Report
 * @param {string} report
 * @param {number} code
 * @param {(report: Report) => Counts} count
 * @returns {Counts}
 */
function countsOf(report, code, count) {
  const counts = existsSync(report)
    ? count(JSON.parse(readFileSync(report, "utf8")))
    : { passed: 0, failed: 0, notRun: 0 };
  return failedUnless(code === 0, counts);
}

/**
 * If the exit code is not 0, there is at least one failure, even if the report has none.
 *
 * @param {boolean} hasPassed
 * @param {Counts} counts
 * @returns {Counts}
 */
function failedUnless(hasPassed, counts) {
  return hasPassed ? counts : { ...counts, failed: Math.max(1, counts.failed) };
}

/**
 * Runs the program of an npm package and waits for its exit code.
 *
 * @param {string} from name of the package
 * @param {string} program
 * @param {readonly string[]} arguments_
 * @param {Record<string, string>} [env]
 */
function runProgram(from, program, arguments_, env = {}) {
  const manifest = require.resolve(`${from}/package.json`);
  const { bin } = require(manifest);
  const path = join(dirname(manifest), typeof bin === "string" ? bin : bin[program]);
  return runNode(program, [path, ...arguments_], { env });
}

/**
 * Runs Node and waits for its exit code. After `maxDurationMs` the program and everything that it
 * started are ended, and the run has failed. tests/support/unfinished-files-reporter.ts then prints
 * the unfinished tests.
 *
 * @param {string} program name for messages
 * @param {readonly string[]} arguments_
 * @param {object} options
 * @param {Record<string, string>} [options.env]
 * @param {(text: string) => void} [options.onOutput] receives the output instead of the terminal
 * @returns {Promise<number>}
 */
function runNode(program, arguments_, { env = {}, onOutput }) {
  const child = spawn(process.execPath, arguments_, {
    cwd: root,
    stdio: onOutput === undefined ? "inherit" : ["ignore", "pipe", "pipe"],
    env: { ...process.env, ...env },
    // In its own process group, so that everything that it starts can be ended too.
    detached: true,
  });
  if (onOutput !== undefined) {
    child.stdout?.setEncoding("utf8").on("data", onOutput);
    child.stderr?.setEncoding("utf8").on("data", onOutput);
  }
  /** @param {NodeJS.Signals} signal */
  const signalAll = (signal) => {
    try {
      if (child.pid !== undefined) process.kill(-child.pid, signal);
    } catch {
      // The group has already ended.
    }
  };
  /** @param {NodeJS.Signals} signal */
  const end = (signal) => {
    signalAll(signal);
    setTimeout(() => signalAll("SIGKILL"), graceMs).unref();
  };
  const timeout = setTimeout(() => {
    console.error(
      `\n${program} took longer than ${maxDurationMs / 60_000} minutes and was stopped.`,
    );
    end("SIGTERM");
  }, maxDurationMs);
  /** @param {NodeJS.Signals} signal */
  const leave = (signal) => {
    isLeaving = true;
    end(signal);
  };
  process.once("SIGTERM", leave);
  process.once("SIGINT", leave);
  return new Promise((resolve) => {
    child.once("close", (code) => {
      clearTimeout(timeout);
      process.off("SIGTERM", leave);
      process.off("SIGINT", leave);
      signalAll("SIGKILL");
      if (isLeaving) process.exit(1);
      resolve(code ?? 1);
    });
  });
}
