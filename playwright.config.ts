import { availableParallelism } from "node:os";
import { defineConfig } from "@playwright/test";
import { ensureChromium, ensureHeadlessShell } from "./tests/e2e/support/chromium.ts";
import { chromiumArgs } from "./tests/e2e/support/chromium-args.ts";
import { setTestEnvironment } from "./tests/support/environment.ts";

setTestEnvironment();
// Greetings, habits and day headings depend on the local time, so every run starts at about noon.
// The workers load this file again, and must keep the runner's zone.
if (process.env.TEST_WORKER_INDEX === undefined) {
  const hoursBehind = new Date().getUTCHours() - 12;
  process.env.TZ = `Etc/GMT${hoursBehind < 0 ? "" : "+"}${hoursBehind}`;
}
// Workers have `FORCE_COLOR`. With both variables, Node adds a warning to each program's output.
if (process.env.FORCE_COLOR !== undefined) delete process.env.NO_COLOR;

/** Specs that take minutes or need other servers. `npm run test:slow` runs them. */
const slowFiles = "*.slow.spec.ts";
/** Needs Firefox and WebKit. `npm run test:journeys` runs it. */
const journeysFile = "journeys.spec.ts";
/** Marks the few tests that `npm test` runs. */
const smokeTag = /@smoke/;
/** Marks slow tests that use little CPU time, because they wait for the timers of real programs. */
const waitingTag = /@waiting/;

const cores = availableParallelism();
/** One more than the cores, because every test spends some of its time waiting for naras. */
const workers = cores + 1;
/** The waiting tests start first, and run beside the others on these additional workers. */
const waitingWorkers = Math.ceil(cores / 2);

const args = chromiumArgs("denied");
/** A test that needs all of Chromium passes `ensureChromium()` as its `executablePath`. */
const inShell = {
  workers,
  use: { launchOptions: { executablePath: ensureHeadlessShell(), args } },
};

export default defineConfig({
  testDir: "tests/e2e",
  // The built server needs no transformation (in-process-server.ts).
  build: { external: ["**/dist/**", "**/entries/**"] },
  outputDir: "test-results/e2e",
  globalSetup: "./tests/support/global-setup.ts",
  projects: [
    { name: "smoke", testIgnore: slowFiles, grep: smokeTag, timeout: 180_000, ...inShell },
    {
      name: "integration",
      testIgnore: [slowFiles, journeysFile],
      grepInvert: smokeTag,
      ...inShell,
    },
    { name: "journeys", testMatch: journeysFile, workers: cores },
    { name: "slow-waiting", testMatch: slowFiles, grep: waitingTag, workers: waitingWorkers },
    { name: "slow", testMatch: slowFiles, grepInvert: waitingTag, workers },
  ],
  // The timeouts are generous, because parallel tests on two slow cores take up to three times as
  // long as a single one, and a shared machine can halve that speed again.
  timeout: 360_000,
  expect: { timeout: 30_000 },
  retries: 0,
  forbidOnly: true,
  workers: workers + waitingWorkers,
  fullyParallel: true,
  reporter: "list",
  use: {
    browserName: "chromium",
    launchOptions: { executablePath: ensureChromium(), args },
    // Each test has a fresh browser profile, in which a service worker would precache the whole app
    // again.
    serviceWorkers: "block",
    // Without a GPU, animations use a third of a core. Tests of animations override this setting.
    reducedMotion: "reduce",
    viewport: { width: 1280, height: 800 },
    screenshot: "only-on-failure",
  },
});
