import { expect, test } from "vitest";
import { stories as spanish } from "../locales/es/lab/experiments.ts";
import { secondsOf } from "../nara/base/nanoseconds.ts";
import { experimentIds } from "./contract/script.ts";
import { experiments } from "./experiments/experiments.ts";
import { playExperiment, startExperiment } from "./testing/play-experiment.ts";

test("a rumour reaches everybody by zines alone, and only finn ignores it", async () => {
  const { after, holders } = await playExperiment("rumour");
  const paths = after[2]!.spread!.fates.map((fate) => "path" in fate && fate.path);
  expect(paths).toEqual(["own", "direct", ...Array(6).fill("zine")]);
  expect(holders).toEqual(["mochi", "pax", "noa", "lola", "beto", "zeno", "igor"]);
});

test("one tease explains all the different opinions, which survive a restart", async () => {
  const { run, after } = await playExperiment("opinions");
  const { beliefs } = after[1]!;
  const tease = run
    .instance("lola")!
    .runtime.ledger.events()
    .find(({ id }) => id === after[1]!.spread!.event.id)!;
  for (const { holder, clout } of beliefs) {
    const projection = run.instance(holder)!.runtime.projections.clout;
    const { points } = projection.contributionOf(tease, secondsOf(tease.tsNs))!;
    expect(clout).toBeCloseTo(holder === "finn" ? 0 : points);
    if (holder === "beto") expect(run.guide()!.figures[0]).toBeCloseTo(clout);
  }
  expect(new Set(beliefs.map(({ clout }) => clout.toFixed(1))).size).toBeGreaterThan(2);
});

test("the guide gives up when the user interferes", async () => {
  const run = startExperiment("rumour");
  await run.apply({ type: "crash", nara: "mochi" });
  expect(run.guide()?.phase).toBe("abandoned");
  expect((await run.apply({ type: "nextStep" })).ok).toBe(false);
});

test("performing a step's action by hand continues the experiment", async () => {
  const run = startExperiment("rumour");
  await run.advanceTo(600_000);
  await run.apply({ target: "beto", nara: "lola", type: "tease" });
  expect(run.guide()).toMatchObject({ step: 1, phase: "running" });
});

test.each(experimentIds)("each step of %s has a Spanish text", (id) => {
  expect(spanish[id].steps).toHaveLength(experiments[id].steps.length - 1);
});
