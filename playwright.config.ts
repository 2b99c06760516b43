import { defineConfig } from "@playwright/test";
import { ensureChromium } from "./tests/e2e/support/chromium.ts";

/** Specs that take minutes or need other servers. `npm run test:slow` runs them. */
const slowFiles = "*.slow.spec.ts";
/** Needs Firefox and WebKit. `npm run test:journeys` runs it. */
const journeysFile = "journeys.spec.ts";
/** Marks the few tests that `npm test` runs. */
const smokeTag = /@smoke/;

export default defineConfig({
  testDir: "tests/e2e",
  outputDir: "test-results/e2e",
  globalSetup: "./tests/e2e/support/build-if-needed.ts",
  projects: [
    { name: "smoke", testIgnore: slowFiles, grep: smokeTag },
    { name: "integration", testIgnore: [slowFiles, journeysFile], grepInvert: smokeTag },
    { name: "journeys", testMatch: journeysFile, workers: 2 },
    { name: "slow", testMatch: slowFiles },
  ],
  // The timeouts are generous, because parallel tests on two slow cores take up to three times as
  // long as a single one.
  timeout: 180_000,
  expect: { timeout: 30_000 },
  retries: 0,
  forbidOnly: true,
  // One worker more than the slowest machine has cores, because tests mostly wait for naras.
  workers: 3,
  fullyParallel: true,
  reporter: "list",
  use: {
    browserName: "chromium",
    launchOptions: {
      executablePath: ensureChromium(),
      args: [
        "--disable-gpu",
        "--disable-quic",
        "--no-first-run",
        "--disable-background-networking",
        "--disable-component-update",
        "--disable-sync",
      ],
    },
    // Each test has a fresh browser profile, in which a service worker would precache the whole app
    // again.
    serviceWorkers: "block",
    // Without a GPU, animations use a third of a core. Tests of animations override this setting.
    reducedMotion: "reduce",
    viewport: { width: 1280, height: 800 },
    screenshot: "only-on-failure",
  },
});
