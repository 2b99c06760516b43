/** The cheapest case of the twin experiment. The others are in go-twins.slow.test.ts. */
import { test } from "vitest";
import { expectNoHarm, shortVisit } from "../../support/go-twins.ts";

test.each(["default", "tailnet"] as const)(
  "%s setup: six Go naras agree as well as their twins after a page has visited for two minutes",
  (setup) => expectNoHarm({ goCount: 6, setup, residents: [], script: shortVisit }),
);
