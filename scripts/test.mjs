/**
 * `npm test`: runs its parts, even after one failed, and ends with one line, `N passed, N failed`.
 *
 *     node scripts/test.mjs             the quick parts
 *     node scripts/test.mjs more        all other parts that need no more programs
 *     node scripts/test.mjs all         everything: both of these, nats and engines
 *     node scripts/test.mjs unit e2e    these parts
 *
 * Types, lint, import rules and the build count as one each, simulations as one per scenario. Parts that
 * use only one core run beside others (`stages`).
 */
import { spawn } from "node:child_process";
import { existsSync, mkdirSync, readFileSync, rmSync } from "node:fs";
import { createRequire } from "node:module";
import { dirname, join } from "node:path";
import { fileURLToPath } from "node:url";
import { ensureChromium } from "./find-chromium.mjs";
import { playwrightCounts, simulationCounts, vitestCounts } from "./test-counts.mjs";

/** @import { Counts } from "./test-counts.mjs" */
/** @typedef {(text: string) => void} OnOutput receives the output instead of the terminal */

const root = dirname(dirname(fileURLToPath(import.meta.url)));
const reports = join(root, "test-results", "reports");
const require = createRequire(import.meta.url);

/** The longest part, `more-pages`, takes about 16 minutes on two slow cores. */
const maxDurationMs = 40 * 60_000;
/** After SIGTERM a program may report which tests were running. */
const graceMs = 5000;

/** This script was stopped by a signal. */
let isLeaving = false;

/** These show most mistakes. All others run with `more`. */
const quickScenarios = ["default-install", "partition"];
const otherScenarios = ["all", ...quickScenarios.map((name) => `-${name}`)];
/** Marks the end-to-end tests that belong to `npm test`. */
const importantTag = "@important";
/** Marks the test that also needs Firefox and WebKit. */
const enginesTag = "@engines";

/** Each further checker repeats much of the work. With the default of four, it takes twice the CPU time. */
const typeCheck = ["--noEmit", "--checkers", "1"];

/** @type {{ readonly [part: string]: (onOutput?: OnOutput) => Promise<Counts> }} */
const parts = {
  types: async (onOutput) =>
    asOneTest(
      await runProgram("typescript", "tsc", typeCheck, { onOutput }),
      await runProgram("typescript", "tsc", ["-p", "tsconfig.nara.json", ...typeCheck], {
        onOutput,
      }),
    ),
  lint: async (onOutput) =>
    asOneTest(
      await runProgram("@biomejs/biome", "biome", ["check", "--error-on-warnings", "."], {
        onOutput,
      }),
    ),
  build: async (onOutput) =>
    asOneTest(
      await runNode("the build", [join(root, "scripts", "build.mjs"), "--if-needed"], { onOutput }),
    ),
  imports: async () =>
    asOneTest(
      await runProgram("vitest", "vitest", [
        "run",
        "--project",
        "unit",
        "tests/import-rules.test.ts",
      ]),
    ),
  unit: () => vitest("unit"),
  vectors: () => vitest("vectors"),
  simulations: (onOutput) =>
    simulations(["--scenario", quickScenarios.join(), "--small"], onOutput),
  "more-simulations": () => simulations(["--scenario", otherScenarios.join(), "--small"]),
  "whole-day": (onOutput) => simulations(["--scenario", "churn"], onOutput),
  pages: () => playwright("pages", ["--grep", importantTag]),
  attacks: () => vitest("attacks"),
  networks: () => vitest("networks"),
  "more-pages": () => playwright("more-pages", ["--grep-invert", `${importantTag}|${enginesTag}`]),
  nats: () => vitest("nats"),
  engines: () => playwright("engines", ["--grep", enginesTag]),
};

/**
 * The order of the parts. In each stage, the two lists run at the same time, and the output of `beside` is
 * printed afterwards. Browsers and attacks measure time, so nothing runs beside them.
 */
const stages = [
  { main: ["imports", "unit", "vectors"], beside: ["types", "lint", "build", "simulations"] },
  { main: ["pages", "attacks"], beside: [] },
  { main: ["more-simulations", "networks"], beside: ["whole-day"] },
  { main: ["more-pages", "nats", "engines"], beside: [] },
];

const quick = ["types", "lint", "build", "unit", "vectors", "simulations", "pages"];
const more = ["attacks", "networks", "more-simulations", "whole-day", "more-pages"];
/** @type {{ readonly [name: string]: readonly string[] }} */
const groups = {
  quick,
  more,
  all: [...quick, ...more, "nats", "engines"],
  e2e: ["pages", "more-pages"],
};

const named = process.argv.slice(2);
const chosen = (named.length === 0 ? ["quick"] : named).flatMap((name) => groups[name] ?? [name]);
const unknown = chosen.filter((name) => !(name in parts));
if (unknown.length > 0) {
  const known = [...Object.keys(parts), ...Object.keys(groups)];
  console.error(`Unknown part: ${unknown.join(", ")}. The parts are: ${known.join(", ")}.`);
  process.exit(2);
}

const total = { passed: 0, failed: 0 };
/** @type {string[]} */
const summary = [];
/** @type {string[]} */
const allFailures = [];
for (const { main, beside } of stages) {
  let outputBeside = "";
  await Promise.all([
    runParts(main),
    runParts(beside, (text) => {
      outputBeside += text;
    }),
  ]);
  print(outputBeside);
}
// Once more at the end, because the logs of CI keep only their last lines.
if (allFailures.length > 0) console.log(`\nFailed:\n${allFailures.join("\n\n")}`);
console.log(`\n${summary.join("\n")}`);
console.log(`${total.passed} passed, ${total.failed} failed`);
process.exitCode = total.failed > 0 ? 1 : 0;

/**
 * Runs the chosen ones of these parts one after the other, and adds their results to the summary.
 *
 * @param {readonly string[]} names
 * @param {OnOutput} [onOutput]
 */
async function runParts(names, onOutput) {
  for (const name of names) {
    const run = parts[name];
    if (run === undefined || !chosen.includes(name)) continue;
    (onOutput ?? print)(`\n── ${name}\n`);
    const { passed, failed, notRun, failures = [] } = await run(onOutput);
    total.passed += passed;
    total.failed += failed;
    summary.push(
      `${name}: ${passed} passed, ${failed} failed${notRun > 0 ? `, ${notRun} not run` : ""}`,
    );
    allFailures.push(...failures);
  }
}

/** @param {string} text */
function print(text) {
  process.stdout.write(text);
}

/**
 * Counts programs as one test.
 *
 * @param {...number} exitCodes
 * @returns {Counts}
 */
function asOneTest(...exitCodes) {
  const failed = exitCodes.every((code) => code === 0) ? 0 : 1;
  return { passed: 1 - failed, failed, notRun: 0 };
}

/** @param {string} project */
async function vitest(project) {
  const report = freshReport(project);
  const code = await runProgram("vitest", "vitest", ["run", "--project", project], {
    env: { TEST_REPORT: report },
  });
  return countsOf(report, code, vitestCounts);
}

/**
 * @param {readonly string[]} which
 * @param {OnOutput} [onOutput]
 * @returns {Promise<Counts>}
 */
async function simulations(which, onOutput = print) {
  const script = join(root, "scripts", "sim.mjs");
  const arguments_ = [script, ...which, "--seed", "7", "--summary", "json"];
  let output = "";
  const code = await runNode("the simulation", arguments_, {
    onOutput(text) {
      output += text;
    },
  });
  const lines = output.trimEnd().split("\n");
  const report = lines.pop();
  onOutput(`${lines.join("\n")}\n`);
  return failedUnless(code === 0, simulationCounts(report ?? ""));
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
    env: { CHROMIUM: chromium, TEST_REPORT: report },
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
 * @param {Parameters<typeof runNode>[2]} [options]
 */
function runProgram(from, program, arguments_, options = {}) {
  const manifest = require.resolve(`${from}/package.json`);
  const { bin } = require(manifest);
  const path = join(dirname(manifest), typeof bin === "string" ? bin : bin[program]);
  return runNode(program, [path, ...arguments_], options);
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
 * @param {OnOutput | undefined} [options.onOutput]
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
