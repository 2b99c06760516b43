import { expect, test } from "vitest";
import { createRecording } from "./recording.ts";
import { createRun } from "./run/run.ts";

const script = { seed: 7, naraCount: 3, actions: [] };
const tease = { type: "tease", nara: "noa", target: "pax" } as const;
const createWorkingRun = () => createRun(script);

test("a single event changes the checksum", async () => {
  const { proceed, record, moment } = await createRecording(script, createWorkingRun);
  await proceed(15_000);
  const { checksum } = moment();
  await record(tease);
  expect(moment().checksum).not.toBe(checksum);
});

test("an action that throws is part of the link, and throws again in a replay", async () => {
  const createBrokenRun = () => ({
    ...createWorkingRun(),
    apply: () => Promise.reject(new Error("a bug")),
  });
  const original = await createRecording(script, createBrokenRun);
  await expect(original.record(tease)).rejects.toThrow("a bug");

  const replay = await createRecording(original.moment().script, createBrokenRun);
  await expect(replay.proceed(1)).rejects.toThrow("a bug");
  expect(replay.moment()).toEqual(original.moment());
});

test("an impossible action is rejected, and so is any action after the 200th", async () => {
  const { record } = await createRecording(script, createWorkingRun);
  expect(await record({ type: "nextStep" })).toEqual({ ok: false, error: "notApplicable" });
  for (let count = 0; count < 200; count++) expect((await record(tease)).ok).toBe(true);
  expect(await record(tease)).toEqual({ ok: false, error: "tooManyActions" });
});
