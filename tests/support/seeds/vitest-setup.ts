/** Seeds each file and each test of Vitest, and the cases that fast-check generates. */
import { basename } from "node:path";
import fc from "fast-check";
import { beforeEach, expect } from "vitest";
import { forgetSouls, runSeed, seedProcess } from "./seeded-process.ts";

const file = basename(expect.getState().testPath ?? "");

fc.configureGlobal({ seed: runSeed });
forgetSouls();
seedProcess(`${runSeed} ${file}`);
beforeEach(({ task }) => seedProcess(`${runSeed} ${file} ${task.fullTestName}`));
