/** Seeds each file and each test of Vitest, and the cases that fast-check generates. */
import { basename } from "node:path";
import fc from "fast-check";
import { aroundEach, expect } from "vitest";
import { runSeed, runSeeded, seedProcess } from "./seeded-process.ts";

const fileSeed = `${runSeed} ${basename(expect.getState().testPath ?? "")}`;

fc.configureGlobal({ seed: runSeed });
seedProcess(fileSeed);
aroundEach((runTest, { task }) => {
  const seed = `${fileSeed} ${task.fullTestName}`;
  if (task.concurrent) return runSeeded(seed, runTest);
  seedProcess(seed);
  return runTest();
});
