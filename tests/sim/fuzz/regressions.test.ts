/** Replays the schedules that have once failed. Each file's name says what must hold. */
import { readdirSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import { readSchedule } from "./fuzz.ts";
import { runSchedule } from "./run-schedule.ts";

const folder = join(import.meta.dirname, "regressions");

test.each(readdirSync(folder))("%s", async (file) => {
  const schedule = readSchedule(join(folder, file));
  if (!schedule.ok) throw new Error(schedule.error);
  expect((await runSchedule(schedule.value)).findings).toEqual([]);
});
