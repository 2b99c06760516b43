/** The twin experiment on flaky links, with larger networks and several seeds. */
import { describe, test } from "vitest";
import { briefVisits, faultAndRepair, faultNames, longVisit } from "../support/flaky-twins.ts";

const networks = [
  { goCount: 3, seed: "c" },
  { goCount: 14, seed: "b" },
  { goCount: 14, seed: "a" },
  { goCount: 24, seed: "d" },
];

describe.each(networks)("$goCount Go naras, seed $seed", { timeout: 900_000 }, (flaky) => {
  test.each(["default", "tailnet"] as const)("%s setup: a long visit harms nobody", (setup) =>
    longVisit(flaky, setup, 21),
  );

  test("brief visits cause no withdrawal", () => briefVisits(flaky));

  test.each(faultNames)("if %s, our naras withdraw until it is repaired", (fault) =>
    faultAndRepair(flaky, fault),
  );
});
