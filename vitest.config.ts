import { defineConfig } from "vitest/config";

/**
 * Tests that take minutes, need an external program, or measure their own process. `npm run
 * test:slow` runs them.
 */
const slowTests = "**/*.slow.test.ts";

/** Builds the server, for the projects whose tests start it. */
const globalSetup = ["tests/server/support/build.ts"];

/**
 * Isolation is disabled for the default projects, so that each module is loaded only once. This is
 * safe because our modules have no global state.
 */
const projects = {
  unit: {
    include: ["{src,tests}/**/*.test.ts"],
    exclude: [slowTests, "tests/server/**"],
    isolate: false,
    // Simulated networks allocate mostly short-lived objects, so a larger young generation saves 10
    // % of the run time.
    execArgv: ["--min-semi-space-size=64", "--max-semi-space-size=64"],
  },
  server: {
    include: ["tests/server/*.test.ts"],
    exclude: [slowTests],
    isolate: false,
    globalSetup,
  },
  slow: { include: [`{src,tests}/${slowTests}`], globalSetup },
};

/**
 * The timeouts only serve to detect hangs. They are long because many tests simulate hours of
 * virtual time, which is slow on a busy machine.
 */
const timeouts = {
  testTimeout: 180_000,
  hookTimeout: 180_000,
  expect: { poll: { timeout: 60_000 } },
};

export default defineConfig({
  test: {
    allowOnly: false,
    // Use all cores. By default, Vitest leaves one idle.
    maxWorkers: "100%",
    projects: Object.entries(projects).map(([name, files]) => ({
      test: { name, ...timeouts, ...files },
    })),
  },
});
