import { expect, test } from "vitest";
import { runScenario } from "./run.ts";
import { scenarios } from "./scenarios/all.ts";
import { defaultInstall } from "./scenarios/default-install.ts";
import { partition } from "./scenarios/partition.ts";

test("the same seed gives the same run, another seed another one", async () => {
  const churn = scenarios.find(({ name }) => name === "churn")!;
  const hashOf = async (seed: number) =>
    (await runScenario(churn, { seed, size: { naras: 5, hours: 0.2 } })).traceHash;
  const first = await hashOf(1);
  expect(await hashOf(1)).toBe(first);
  expect(await hashOf(2)).not.toBe(first);
});

test("the same seed gives the same run with real Ed25519", async () => {
  const keys = scenarios.find(({ name }) => name === "real-keys")!;
  const runOnce = () => runScenario(keys, { seed: 3, size: { naras: 3, hours: 0.1 } });
  expect((await runOnce()).traceHash).toBe((await runOnce()).traceHash);
});

test("a run fails when fewer naras agree than required", async () => {
  const turnover = scenarios.find(({ name }) => name === "turnover")!;
  const options = { seed: 7, size: turnover.testSize, leastAgreementOfAll: 1.1 };
  const { failures } = await runScenario(turnover, options);
  expect(failures).toEqual(["only 1 of all pairs agree, expected 1.1"]);
});

// These two show most mistakes. `npm run test:slow` runs all scenarios.
test.each([defaultInstall, partition])(
  "a small network passes the scenario $name",
  async (scenario) => {
    const leastAgreementOfAll = scenario.testAgreementOfAll ?? 1;
    const options = { seed: "7", size: scenario.testSize, leastAgreementOfAll };
    expect((await runScenario(scenario, options)).failures).toEqual([]);
  },
);
