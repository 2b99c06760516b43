/** The twin experiment (promise 7 of docs/explanation/threat-model.md) at three network sizes. */
import { test } from "vitest";
import { comingsAndGoings, expectNoHarm } from "../support/go-twins.ts";

/** Forty Go naras take minutes on a busy machine. */
const timeout = 900_000;

for (const goCount of [6, 18, 40])
  for (const residents of [[], ["alice", "bob", "carol"]])
    for (const setup of ["default", "tailnet"] as const)
      test(
        `${setup} setup: ${goCount} Go naras agree as well as their twins while pages and ${residents.length} residents come, go and crash`,
        { timeout },
        () => expectNoHarm({ goCount, setup, residents, script: comingsAndGoings }),
      );
