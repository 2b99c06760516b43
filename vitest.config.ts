import { defineConfig } from "vitest/config";
import { createUnfinishedFilesReporter } from "./tests/support/unfinished-files-reporter.ts";
import { createCoverageReporter } from "./tests/vectors/coverage-reporter.ts";

/** Where `npm test` wants the results as JSON; nothing is written without it. */
const report = process.env.TEST_REPORT;

/**
 * No module of ours keeps state, so test files can share a process and load each module once. Projects do
 * not inherit this option. Attacks measure their process, so each of their files gets a new one.
 */
const inSharedProcesses = { isolate: false };

export default defineConfig({
  test: {
    allowOnly: false,
    // Vitest would leave one core free.
    maxWorkers: "100%",
    reporters: [
      "default",
      createCoverageReporter(),
      createUnfinishedFilesReporter(),
      ...(report === undefined ? [] : ["json" as const]),
    ],
    outputFile: report === undefined ? {} : { json: report },
    projects: [
      {
        test: {
          name: "unit",
          ...inSharedProcesses,
          include: [
            "src/**/*.test.ts",
            "tests/**/*.test.ts",
            "bench/**/*.test.ts",
            "sim/**/*.test.ts",
          ],
          exclude: [
            "tests/vectors/**",
            "tests/networks/**",
            "tests/attacks/**",
            "tests/nats/**",
            "sim/run.test.ts",
          ],
          // Some run networks for hours of virtual time, and slow machines need real seconds for it.
          testTimeout: 30_000,
        },
      },
      // `npm test` leaves out attacks and whole networks, because they take longer than all unit tests.
      {
        test: {
          name: "attacks",
          include: ["tests/attacks/**/*.test.ts"],
          testTimeout: 120_000,
        },
      },
      {
        test: {
          name: "networks",
          ...inSharedProcesses,
          include: ["tests/networks/**/*.test.ts", "sim/run.test.ts"],
          testTimeout: 120_000,
          hookTimeout: 120_000,
        },
      },
      // These need the program nats-server.
      { test: { name: "nats", include: ["tests/nats/**/*.test.ts"], testTimeout: 30_000 } },
      {
        test: {
          name: "vectors",
          ...inSharedProcesses,
          include: ["tests/vectors/**/*.test.ts"],
          // Some draw thousands of samples, or run a network for minutes of virtual time.
          testTimeout: 30_000,
          hookTimeout: 30_000,
        },
      },
    ],
  },
});
