/** Bounds the work of a page. `npm run bench -- villages` prints the counts by kind. */
import { expect, test } from "vitest";
import { countMessages, describeCounts, sumOf } from "../../support/message-counts.ts";

/** Each is about a quarter above the count, because any change reshuffles the random delays. */
const bounds = {
  "a return, until the history is complete": { messages: 25, kilobytes: 58, roundTrips: 4 },
  "an idle minute": { messages: 30, kilobytes: 38, roundTrips: 9 },
  "the 20 seconds after somebody's arrival": { messages: 21, kilobytes: 30, roundTrips: 5 },
};

test("a return, an idle minute and an arrival stay within their counts", async () => {
  const measured = await countMessages();
  for (const occasion of Object.keys(bounds) as (keyof typeof bounds)[]) {
    const { counts, roundTrips } = measured[occasion];
    const totals = { ...sumOf(counts), roundTrips };
    const details = `${occasion}: ${describeCounts(counts)}`;
    expect(totals.messages, details).toBeGreaterThan(0);
    for (const total of ["messages", "kilobytes", "roundTrips"] as const)
      expect(totals[total], `${total} of ${details}`).toBeLessThanOrEqual(bounds[occasion][total]);
  }
});
