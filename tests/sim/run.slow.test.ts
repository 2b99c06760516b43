import { expect, test } from "vitest";
import { runScenario } from "./run.ts";
import { scenarios } from "./scenarios/all.ts";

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
