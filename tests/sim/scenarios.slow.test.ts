/** Runs the scenarios through the simulator's command, beside the other slow tests. */
import { spawnSync } from "node:child_process";
import { expect, test } from "vitest";
import { scenarios } from "./scenarios/all.ts";

const command = "npm run sim -- --scenario all --small --seed 7";
/** The scenarios take three minutes on an idle machine. */
const timeout = 900_000;

test(command, { timeout }, () => {
  const { status, stdout, stderr } = spawnSync(command, { shell: true, encoding: "utf8", timeout });
  expect(status, stdout + stderr).toBe(0);
  expect(stdout.match(/^ +passed$/gm)).toHaveLength(scenarios.length);
});
