import { expect, test } from "vitest";
import { runScenario } from "./run.ts";
import { scenarios } from "./scenarios/all.ts";
import { defaultInstall } from "./scenarios/default-install.ts";
import { partition } from "./scenarios/partition.ts";

test("a run is deterministic for a seed, and differs between seeds", async () => {
  const churn = scenarios.find(({ name }) => name === "churn")!;
  const hashOf = async (seed: number) =>
    (await runScenario(churn, { seed, size: { naras: 5, hours: 0.2 } })).traceHash;
  const first = await hashOf(1);
  expect(await hashOf(1)).toBe(first);
  expect(await hashOf(2)).not.toBe(first);
});

test("a run is also deterministic with real Ed25519", async () => {
  const keys = scenarios.find(({ name }) => name === "real-keys")!;
  const runOnce = () => runScenario(keys, { seed: 3, size: { naras: 3, hours: 0.1 } });
  expect((await runOnce()).traceHash).toBe((await runOnce()).traceHash);
});

test("a run fails when fewer naras agree than required", async () => {
  const turnover = scenarios.find(({ name }) => name === "turnover")!;
  const options = { seed: 7, size: turnover.testSize, minAgreementOfAll: 1.1 };
  const { failures } = await runScenario(turnover, options);
  expect(failures).toEqual(["only 1 of all pairs agree, expected 1.1"]);
});

// These two scenarios catch most regressions. `npm run test:slow` runs all of them.
test.each([defaultInstall, partition])(
  "a small network passes the scenario $name",
  async (scenario) => {
    const minAgreementOfAll = scenario.testAgreementOfAll ?? 1;
    const options = { seed: "7", size: scenario.testSize, minAgreementOfAll };
    expect((await runScenario(scenario, options)).failures).toEqual([]);
  },
);
