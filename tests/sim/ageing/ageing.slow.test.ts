/** A short version of `npm run sim -- --days 7`, in which frequent visits and small ledgers stand in for time. */
import { expect, test } from "vitest";
import { runAgeing } from "./ageing.ts";

const small = { seed: 1, residents: 3, maxEvents: 1300 };

test("after 36 visits by each regular, full ledgers still hold the events of the last 14", {
  timeout: 600_000,
}, async () => {
  const schedule = { days: 0.375, regulars: 5, roundMinutes: 15, rememberedHours: 3.5 };
  const { findings, counts, evictions } = await runAgeing(
    { ...small, ...schedule, village: "busy" },
    () => {},
  );
  expect(evictions).toBeGreaterThan(0);
  expect(findings).toEqual([]);
  expect([...counts.keys()]).toEqual(
    expect.arrayContaining(["bound", "bookkeeping", "tease-spread"]),
  );
});
