import { availableParallelism } from "node:os";
import { defineConfig } from "vitest/config";
import { BaseSequencer, type TestSpecification } from "vitest/node";
import { slimMqtt } from "./scripts/mqtt/plugin.mjs";
import { setTestEnvironment } from "./tests/support/environment.ts";

setTestEnvironment();

/**
 * Tests that take minutes, need an external program, or measure their own process. `npm run
 * test:slow` runs them.
 */
const slowTests = "**/*.slow.test.ts";

/** Builds the server, for the projects whose tests start it. */
const globalSetup = ["tests/support/global-setup.ts"];

/** Tests that simulate whole networks, in virtual time. */
const networkTests = [
  "{tests/attacks,tests/networks,src/lab/run}/**/*.test.ts",
  "src/lab/experiments.test.ts",
  "src/library/{custom-services,nara-events,stored-events,testing}.test.ts",
  "tests/properties/consistent-life.test.ts",
  "tests/sim/{judge,fuzz/regressions}.test.ts",
];
const slowNetworkTests = `{tests/attacks,tests/networks,tests/sim,src/lab}/${slowTests}`;
/** Network tests that measure the heap, and therefore need a process of their own. */
const heapTests = "tests/**/{full-stores,hostile-plaza,mesh-memory}.slow.test.ts";
/** Tests of the repository itself, which run other tools, or count what the process logs. */
const repositoryTests = "tests/{import-rules,ci-coverage,backups,api-page,bench-checks}.test.ts";
const serverTests = "tests/server/**/*.test.ts";
const smokeTest = "tests/server/smoke.test.ts";

const workerOptions = {
  // Load each module only once per worker. This is safe because our modules have no global state.
  isolate: false,
  // Naras allocate mostly short-lived objects, so a larger young generation saves a tenth of the
  // run time.
  execArgv: ["--min-semi-space-size=64", "--max-semi-space-size=64"],
};

/** A hanging test of the quick suite fails sooner. Most take milliseconds, and some a few seconds. */
const quickTimeouts = {
  testTimeout: 120_000,
  hookTimeout: 120_000,
  expect: { poll: { timeout: 15_000 } },
};

const projects = {
  // npm test
  unit: {
    include: ["{src,tests}/**/*.test.ts"],
    exclude: [slowTests, ...networkTests, serverTests, repositoryTests],
    ...workerOptions,
    ...quickTimeouts,
  },
  smoke: { include: [smokeTest], globalSetup, ...quickTimeouts },
  // npm run test:integration
  repository: { include: [repositoryTests], ...workerOptions },
  networks: { include: networkTests, exclude: [slowTests], ...workerOptions },
  server: {
    include: [serverTests],
    exclude: [slowTests, smokeTest],
    globalSetup,
    ...workerOptions,
    // One more than the cores, because these tests wait for real timers for a third of their time.
    // Vitest requires a group of its own for that.
    maxWorkers: availableParallelism() + 1,
    sequence: { groupOrder: 1 },
  },
  // npm run test:slow
  slow: { include: [`{src,tests}/${slowTests}`], exclude: [slowNetworkTests], globalSetup },
  "slow-heap": { include: [heapTests], ...workerOptions, isolate: true },
  "slow-networks": { include: [slowNetworkTests], exclude: [heapTests], ...workerOptions },
};

/**
 * The default timeouts only serve to detect hangs. They are long because many tests simulate hours of
 * virtual time, which takes three times as long on a busy machine.
 */
const timeouts = {
  testTimeout: 600_000,
  hookTimeout: 600_000,
  expect: { poll: { timeout: 60_000 } },
};

/**
 * Without a cache, Vitest starts the largest files first. These are small but slow, and would
 * otherwise run last, beside an idle core.
 */
const longestFiles =
  /\/(regressions|random-faults|scenarios\.slow|relay\/fuzz|attacks\/clout|friends\/markers)\.test\.ts$/;

class LongestFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]): Promise<TestSpecification[]> {
    const rank = ({ moduleId }: TestSpecification): number => (longestFiles.test(moduleId) ? 0 : 1);
    return (await super.sort(files)).sort((a, b) => rank(a) - rank(b));
  }
}

export default defineConfig({
  test: {
    allowOnly: false,
    sequence: { sequencer: LongestFirst },
    // Use all cores. By default, Vitest leaves one idle.
    maxWorkers: "100%",
    projects: Object.entries(projects).map(([name, files]) => ({
      plugins: [slimMqtt()],
      test: { name, setupFiles: "tests/support/seeds/vitest-setup.ts", ...timeouts, ...files },
    })),
  },
});
