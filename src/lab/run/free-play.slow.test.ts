import { expect, test } from "vitest";
import { characters } from "../../app/base/characters.ts";
import { castNamed } from "../contract/script.ts";
import { createRun } from "./run.ts";

async function playFreely(untilMs: number) {
  const run = createRun({ seed: 1, naraCount: 8, scenario: "freePlay" });
  await run.advanceTo(untilMs);
  return run;
}

test("no nara has the name of a resident", () => {
  expect(characters.filter(castNamed)).toEqual([]);
});

test("the first rumour spreads over several moments, and the naras keep talking", async () => {
  const run = await playFreely(120_000);
  const seconds = run.snapshot({}).spread!.fates.map(({ atMs }) => Math.round(atMs / 1000));
  expect(seconds).toHaveLength(8);
  expect(new Set(seconds).size).toBeGreaterThan(2);
  await run.advanceTo(400_000);
  expect(run.snapshot({}).journal.filter(({ atMs }) => atMs > 120_000).length).toBeGreaterThan(8);
});

test("chaos misleads the naras and heals, however time is sliced", async () => {
  const [run, sliced] = [await playFreely(200_500), await playFreely(200_500)];
  const { network } = run.snapshot({});
  for (const each of [run, sliced]) await each.apply({ type: "chaos" });
  expect((await run.apply({ type: "chaos" })).ok).toBe(false);
  while (sliced.nowMs() < 500_000) await sliced.advanceTo(sliced.snapshot({}).nowMs + 777);
  await run.advanceTo(sliced.nowMs());
  expect(run.snapshot({})).toEqual(sliced.snapshot({}));

  await run.advanceTo(1_300_000);
  const end = run.snapshot({});
  const shares = end.chaos!.scores.map(({ right, total }) => right / total);
  expect(Math.min(...shares)).toBeLessThan(0.9);
  expect(shares.at(-1)).toBe(1);
  expect(end.network).toEqual(network);
  expect(end.naras.filter(({ state }) => state !== "running")).toEqual([]);
});

test("the user's tease is followed for a while, and then the rumours are again", async () => {
  const run = await playFreely(70_000);
  await run.apply({ type: "tease", nara: "lola", target: "beto" });
  const followedSinceMs = () => run.snapshot({}).spread!.fates[0]!.atMs;
  await run.advanceTo(600_000);
  expect(followedSinceMs()).toBe(70_000);
  await run.advanceTo(900_000);
  expect(followedSinceMs()).toBeGreaterThan(600_000);
});

test("a nara's memory shows what its ledger holds, and what it has evicted", async () => {
  const run = await playFreely(300_000);
  const { ledger } = run.instance("mochi")!.runtime;
  const memory = () => run.snapshot({}).naras[0]!.memory;
  const { ping = 0 } = memory().held;
  await run.apply({ type: "resize", nara: "mochi", maxEvents: ledger.count() - ping - 2 });
  expect(memory().forgotten).toEqual({ ping, social: 2 });
  const tiers = ledger
    .events()
    .map((event) => ledger.memoryTierOf(event, ledger.trustOf(event.id)!));
  const shown = Object.entries(memory().held).flatMap(([tier, count]) => Array(count).fill(tier));
  expect(shown.sort()).toEqual(tiers.sort());
  await run.apply({ type: "crash", nara: "mochi" });
  expect(memory().held).toEqual({});
});
