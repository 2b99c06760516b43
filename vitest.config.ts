import { defineConfig } from "vitest/config";

/** Files that take minutes, need another program, or measure their process. `npm run test:slow` runs them. */
const slowTests = "**/*.slow.test.ts";

/** For projects that start the built server. */
const globalSetup = ["tests/server/support/build.ts"];

/** No module of ours has state, so the default tests share a process and load each module once. */
const projects = {
  unit: {
    include: ["{src,tests}/**/*.test.ts"],
    exclude: [slowTests, "tests/server/**"],
    isolate: false,
    // Most objects of a simulated network are short-lived. A larger young generation saves a tenth of the time.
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

/** They only detect hangs. Many tests simulate hours, which takes a busy machine many real seconds. */
const timeouts = {
  testTimeout: 180_000,
  hookTimeout: 180_000,
  expect: { poll: { timeout: 60_000 } },
};

export default defineConfig({
  test: {
    allowOnly: false,
    // Vitest would leave one core free.
    maxWorkers: "100%",
    projects: Object.entries(projects).map(([name, files]) => ({
      test: { name, ...timeouts, ...files },
    })),
  },
});
