/** A short version of `npm run sim -- --days 10`, in which frequent visits and teases stand in for time. */
import { expect, test } from "vitest";
import { runAgeing } from "./ageing.ts";

test("after 36 visits by each regular, full ledgers still hold the recent teases", {
  timeout: 600_000,
}, async () => {
  const options = { seed: 1, days: 0.375, roundMinutes: 15, hasChattyResidents: true };
  const { findings, counts } = await runAgeing(options, () => {});
  expect(findings).toEqual([]);
  expect([...counts.keys()]).toEqual(
    expect.arrayContaining(["bound", "bookkeeping", "tease-spread"]),
  );
});
