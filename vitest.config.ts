import { defineConfig } from "vitest/config";

/** These lie beside their code, but measure the memory of their process. */
const memoryTests = ["src/nara/ledger/event-store.test.ts", "src/tunnel/byte-queue.test.ts"];

/** Files that take long, or need another program. Only the project "slow" runs them. */
const slowTests = "**/*.slow.test.ts";

/** For projects that start the built server. */
const globalSetup = ["tests/server/support/build.ts"];

/**
 * No module of ours keeps state, so test files share a process and load each module once. Only those that
 * measure their process get a new one for each file.
 */
const projects = {
  unit: {
    include: ["src/**/*.test.ts", "tests/*.test.ts", "tests/properties/*.test.ts"],
    exclude: [...memoryTests, slowTests],
    isolate: false,
  },
  vectors: { include: ["tests/vectors/*.test.ts"], isolate: false },
  networks: {
    include: ["tests/{networks,attacks,sim}/*.test.ts"],
    exclude: [slowTests],
    isolate: false,
    // Most objects of a simulated network are short-lived. A larger young generation saves a tenth of the time.
    execArgv: ["--min-semi-space-size=64", "--max-semi-space-size=64"],
  },
  isolated: { include: memoryTests, exclude: [slowTests] },
  server: {
    include: ["tests/server/*.test.ts"],
    exclude: [slowTests],
    isolate: false,
    globalSetup,
  },
  // It needs nats-server, and waits most of its time.
  cluster: { include: ["tests/nats/cluster.test.ts"], globalSetup },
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
