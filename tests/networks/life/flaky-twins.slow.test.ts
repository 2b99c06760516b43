/** The twin experiment on flaky links, with every fault at two network sizes. */
import { describe, test } from "vitest";
import { briefVisits, faultAndRepair, faultNames, longVisit } from "../../support/flaky-twins.ts";

const networks = [
  { goCount: 3, seed: "c" },
  { goCount: 14, seed: "a" },
];

describe.each(networks)("$goCount Go naras, seed $seed", (flaky) => {
  test.each(["default", "tailnet"] as const)("%s setup: a long visit harms nobody", (setup) =>
    longVisit(flaky, setup, 21),
  );

  test("brief visits cause no withdrawal", () => briefVisits(flaky));

  test.each(faultNames)("if %s, our naras withdraw until it is repaired", (fault) =>
    faultAndRepair(flaky, fault),
  );
});
