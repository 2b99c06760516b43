/** A short version of `npm run sim -- --days 7 --village busy`, with small ledgers in place of time. */
import { expect, test } from "vitest";
import { runAgeing } from "../../sim/ageing/ageing.ts";

test("where residents entertain all day, regulars keep their events, and earn more clout", async () => {
  const { findings, counts, highestClout } = await runAgeing(
    {
      seed: 2,
      village: "busy",
      days: 0.25,
      roundMinutes: 90,
      residents: 3,
      regulars: 3,
      maxEvents: 1000,
    },
    () => {},
  );
  expect(findings).toEqual([]);
  expect(counts.get("postcard-spread")).toBeGreaterThan(0);
  expect(highestClout.resident).toBeLessThan(highestClout.regular);
});
