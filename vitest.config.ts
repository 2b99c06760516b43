import { defineConfig } from "vitest/config";
import { createUnfinishedFilesReporter } from "./tests/support/unfinished-files-reporter.ts";

/** Where `npm test` wants the results as JSON; nothing is written without it. */
const report = process.env.TEST_REPORT;

/**
 * No module of ours keeps state, so test files can share a process and load each module once. Projects do
 * not inherit this option. Attacks measure their process, so each of their files gets a new one.
 */
const inSharedProcesses = { isolate: false };

/** These lie beside their code, but measure the memory of their process. They run with the attacks. */
const memoryTests = [
  "src/nara/ledger/shared-texts.test.ts",
  "src/server/entry/sources.test.ts",
  "src/server/plaza/packet-splitter.test.ts",
  "src/server/plaza/sender-names.test.ts",
  "src/server/web/web-server.test.ts",
  "src/tunnel/byte-queue.test.ts",
];

/** These lie beside their code, but run whole servers or simulations for seconds. They run with the networks. */
const slowTests = [
  "sim/run.test.ts",
  "src/server/bus/broker-bus.test.ts",
  "src/server/entry/https-server.test.ts",
  "src/server/plaza/embedded-plaza.test.ts",
  "src/server/plaza/villages.test.ts",
  "src/server/relay/relay-mesh.test.ts",
  "src/server/relay/resident-tunnel.test.ts",
  "src/server/relay/two-relays.test.ts",
];

export default defineConfig({
  test: {
    allowOnly: false,
    // Vitest would leave one core free.
    maxWorkers: "100%",
    reporters: [
      "default",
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
            ...memoryTests,
            ...slowTests,
          ],
          // Some run networks for hours of virtual time, and slow machines need real seconds for it.
          testTimeout: 30_000,
        },
      },
      // `npm test` leaves out attacks and whole networks, because they take longer than all unit tests.
      {
        test: {
          name: "attacks",
          include: ["tests/attacks/**/*.test.ts", ...memoryTests],
          testTimeout: 120_000,
        },
      },
      {
        test: {
          name: "networks",
          ...inSharedProcesses,
          include: ["tests/networks/**/*.test.ts", ...slowTests],
          // They share the cores with a simulation (scripts/test.mjs).
          testTimeout: 180_000,
          hookTimeout: 180_000,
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
