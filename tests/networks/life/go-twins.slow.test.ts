/** The twin experiment (promise 7 of docs/explanation/threat-model.md) at two network sizes. */
import { test } from "vitest";
import { comingsAndGoings, expectNoHarm } from "../../support/go-twins.ts";

const three = ["alice", "bob", "carol"];

// Every pair of parameter values occurs. Among 18, not every nara gets to send a howdy.
test.each([
  { goCount: 6, setup: "default", residents: three },
  { goCount: 6, setup: "tailnet", residents: [] },
  { goCount: 18, setup: "default", residents: [] },
  { goCount: 18, setup: "tailnet", residents: three },
] as const)(
  "$setup setup: $goCount Go naras agree as well as their twins while pages and $residents.length residents come, go and crash",
  (experiment) => expectNoHarm({ ...experiment, script: comingsAndGoings }),
);
