import { expect, test } from "vitest";
import { countHolders, judgeBelief } from "./comparisons.ts";

test("a nara counts as a holder only between storing and forgetting the event", () => {
  const route = { path: "zine", from: "noa" } as const;
  const steps = countHolders([
    { atMs: 1, nara: "pax", type: "stored", ...route },
    { atMs: 2, nara: "finn", type: "ignored", reason: "filtered", ...route },
    { atMs: 3, nara: "pax", type: "forgotten", cause: "shutdown" },
    { atMs: 4, nara: "pax", type: "stored", ...route },
  ]);
  expect(steps.map(({ count }) => count)).toEqual([1, 1, 0, 1]);
});

test.each([
  ["online", "ONLINE", "wrong"],
  ["online", "MISSING", "right"],
  ["online", undefined, undefined],
  ["restarts", 0, "wrong"],
  ["restarts", 1, "right"],
  ["uptimeS", 660, "right"],
  ["uptimeS", 539, "wrong"],
  ["clout", 3, undefined],
] as const)("about a crashed nara, the belief %s = %s is judged %s", (question, value, verdict) => {
  const belief = { holder: "pax", online: "ONLINE", restarts: 0, uptimeS: 0, clout: 0 } as const;
  const truth = { state: "crashed", restarts: 1, uptimeS: 600 } as const;
  expect(judgeBelief(question, { ...belief, [question]: value }, truth)).toBe(verdict);
});
