import { expect, test } from "vitest";
import type { RunSnapshot } from "./contract/snapshot.ts";
import { experiments } from "./experiments/experiments.ts";
import type { LabRun } from "./run/run.ts";
import { playExperiment, startExperiment } from "./testing/play-experiment.ts";

const pass = (run: LabRun, minutes: number) => run.advanceTo(run.nowMs() + minutes * 60_000);

/** Returns who has lost sight of whom since a moment, in the lab's log. A report may lag. */
const lostSightSince = (run: LabRun, { nowMs, epochMs }: RunSnapshot) =>
  run
    .snapshot({})
    .journal.filter(
      (entry) =>
        entry.type === "event" &&
        entry.event.atMs > epochMs + nowMs &&
        entry.event.type === "missing",
    );

test("a partition holds back a tease and divides beliefs until it heals", async () => {
  const { run, after, holders } = await playExperiment("partition");
  expect(after[1]!.spread!.fates.map(({ nara }) => nara)).not.toContain("beto");
  expect(holders).toContain("beto");
  const believers = after.map(({ beliefs }) => beliefs.filter(({ online }) => online === "ONLINE"));
  expect(believers.map(({ length }) => length)).toEqual([7, 7, 7, 2, 7]);
  await pass(run, 10);
  expect(lostSightSince(run, after[3]!)).toEqual([]);
});

test("the guide gives up if the user lets the tease grow too old for zines", async () => {
  const run = startExperiment("partition");
  for (const idleMinutes of [0, 6]) {
    await pass(run, 60);
    await pass(run, idleMinutes);
    await run.apply({ type: "nextStep" });
  }
  await pass(run, 60);
  expect(run.guide()).toMatchObject({ step: 2, phase: "abandoned" });
});

test("a crashed nara gets its note and its memories back", async () => {
  const { run, after, holders } = await playExperiment("crash");
  const notes = after.map(({ naras }) => naras.at(-1)!.note);
  expect(notes).toEqual([undefined, "PIN 2718", undefined, "PIN 2718", "PIN 2718"]);
  expect(holders).toContain("igor");
  await pass(run, 10);
  expect(lostSightSince(run, after[2]!)).toEqual([]);
});

test("a newcomer misses uptime only if ledgers are small and there is no checkpoint", async () => {
  const { run, after } = await playExperiment("memory");
  expect(after[0]!.naras.flatMap(({ memory }) => Object.keys(memory.forgotten))).toEqual([]);
  const errorS = (of: LabRun, name: string) =>
    Math.abs(
      of.snapshot({}).naras.find((nara) => nara.name === name)!.uptimeS -
        of.instance("kiki")!.runtime.lives.lifeOf(name).totalUptimeS,
    );
  const without = async (omitted: string) => {
    const control = startExperiment("memory");
    await pass(control, 60);
    for (const action of experiments.memory.steps.flatMap(({ actions }) => actions))
      if (action.type !== omitted) await control.apply(action);
    await control.advanceTo(run.nowMs());
    return control;
  };
  await pass(run, 10);
  expect(errorS(run, "igor")).toBeLessThan(60);
  expect(errorS(run, "beto")).toBeGreaterThan(180);
  expect(errorS(await without("checkpoint"), "igor")).toBeGreaterThan(180);
  expect(errorS(await without("resize"), "beto")).toBeLessThan(60);
});

test("nobody stores a forgery, and a false report fools only a newcomer", async () => {
  const { run, after, holders } = await playExperiment("forgery");
  expect(holders).toHaveLength(8);
  expect(holders.flatMap((name) => run.instance(name)!.runtime.ledger.ofKind("chau"))).toEqual([]);
  expect(after[1]!.spread!.fates).toMatchObject(Array(7).fill({ reason: "invalid_signature" }));
  // A newcomer takes the heartbeats of the last five minutes as its own evidence.
  await pass(run, 6);
  await run.apply({ type: "add" });
  await pass(run, 2);
  expect(run.snapshot({}).beliefs.map(({ restarts }) => restarts)).toEqual([
    ...Array(7).fill(0),
    99,
  ]);
});
