import { expect, test } from "vitest";
import { importRefusals } from "./import-refusals.ts";

test("invalid lines and refused events are counted together, the most frequent reason first", () => {
  const told = importRefusals({
    lines: 20,
    events: 17,
    bad: { malformed: 1, unknown_kind: 2 },
    firstBad: [{ line: 3, reason: "malformed" }],
    remembered: 4,
    refused: { duplicate: 12, malformed: 1 },
  });
  expect(told.map(({ reason, count }) => [reason, count])).toEqual([
    ["duplicate", 12],
    ["malformed", 2],
    ["unknown_kind", 2],
  ]);
});
