/** The cheapest case of the twin experiment. The others are in go-twins.slow.test.ts. */
import { test } from "vitest";
import { expectNoHarm, shortVisit } from "../support/go-twins.ts";

test("six Go naras agree as well as their twins after a page has visited for two minutes", () =>
  expectNoHarm({ goCount: 6, residents: [], script: shortVisit }));
