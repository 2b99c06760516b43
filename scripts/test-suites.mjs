/**
 * The suites that test.mjs runs. A stage has commands by step name. Its steps run in parallel,
 * because each uses only one core.
 *
 * @type {Record<string, { command: string, stages: Record<string, string>[], hint?: string }>}
 */
export const suites = {
  quick: {
    command: "npm test",
    stages: [
      { Checks: "npm run --silent check", Build: "node scripts/build-if-needed.mjs" },
      { "Unit tests, vectors and server": "vitest run --project unit --project smoke" },
      { "Browser tests": "playwright test --project smoke" },
    ],
    hint: '"npm run test:integration" runs the longer tests.',
  },
  slow: {
    command: "npm run test:slow",
    stages: [
      { "API reference": "npm run docs" },
      { "Browser tests": "playwright test --project=slow*" },
      { "Networks and servers": "vitest run --project=slow*" },
      { Benchmarks: "npm run bench -- --small" },
    ],
  },
};
