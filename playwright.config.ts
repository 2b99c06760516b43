import { defineConfig } from "@playwright/test";
import { ensureChromium } from "./tests/e2e/support/chromium.ts";

/** Files that take minutes, or need other browsers. `npm run test:slow` runs them. */
const slowFiles = "*.slow.spec.ts";

export default defineConfig({
  testDir: "tests/e2e",
  outputDir: "test-results/e2e",
  globalSetup: "./tests/e2e/support/build-if-needed.ts",
  projects: [
    { name: "default", testIgnore: slowFiles },
    { name: "slow", testMatch: slowFiles },
  ],
  // On two slow cores, a test takes up to three times as long as it does alone.
  timeout: 180_000,
  expect: { timeout: 30_000 },
  retries: 0,
  forbidOnly: true,
  // One more than the cores of the slowest machine: most of a test is waiting for naras.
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
    // Each test has a new profile, and would store the whole app in it.
    serviceWorkers: "block",
    // Without a graphics card, an animated page uses a third of a core. Tests of motion switch it on.
    reducedMotion: "reduce",
    viewport: { width: 1280, height: 800 },
    screenshot: "only-on-failure",
  },
});
