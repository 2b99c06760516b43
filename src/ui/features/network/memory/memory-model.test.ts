import fc from "fast-check";
import { expect, test } from "vitest";
import { type MemorySeries, trackMemory } from "../../../../app/services/memory/memory.ts";
import { newSyncEvent } from "../../../../nara/events/sync-event.ts";
import { type AddOptions, createLedger } from "../../../../nara/ledger/ledger.ts";
import { addEvent } from "../../../../nara/testing/add-event.ts";
import { layOutChart, maxDotsPerRow, tableRowsOf } from "./memory-model.ts";

const atMs = Date.UTC(2026, 0, 1);
const pings = (fate: MemorySeries["fate"], count: number, ageMs: number): MemorySeries => ({
  tier: "ping",
  fate,
  buckets: [{ fromMs: atMs - ageMs - 1000, toMs: atMs - ageMs + 1000, count }],
});
const statsOf = (...series: MemorySeries[]) => ({ atMs, series, isPartial: false });
const rowOf = (...series: MemorySeries[]) => {
  const { rows, eventsPerDot } = layOutChart(statsOf(...series));
  return { eventsPerDot, dots: rows.flatMap(({ dots }) => dots) };
};

test("few events get one dot each, ordered by age", () => {
  const { dots, eventsPerDot } = rowOf(pings("remembered", 2, 5000), pings("forgotten", 1, 50_000));
  expect(eventsPerDot).toBe(1);
  expect(dots.toSorted((a, b) => a.x - b.x).map((dot) => dot.isForgotten)).toEqual([
    true,
    false,
    false,
  ]);
});

test("many events share dots, and a single loss stays visible", () => {
  const { dots, eventsPerDot } = rowOf(pings("remembered", 80_000, 5000), pings("forgotten", 1, 0));
  expect(eventsPerDot).toBe(1000);
  expect(dots.length).toBeLessThan(maxDotsPerRow);
  expect(dots.filter((dot) => dot.isForgotten)).toHaveLength(1);
});

test("events from 1970 and from the future stay on the axis", () => {
  const { dots } = rowOf(pings("forgotten", 1, atMs), pings("remembered", 1, -60_000));
  expect(dots.map(({ x }) => x)).toEqual([0, 1]);
});

test("the table has the counts and the ages", () => {
  const stats = statsOf(
    pings("remembered", 5, 0),
    pings("forgotten", 1, 9000),
    pings("forgotten", 3, 4000),
  );
  expect(tableRowsOf(stats).filter(({ tier }) => tier === "ping")).toMatchObject([
    {
      remembered: 5,
      forgotten: 4,
      forgottenAges: { newestMs: 4000, oldestMs: 9000 },
    },
  ]);
});

test("an old event leaves room for the last ten minutes", () => {
  const { dots } = rowOf(pings("forgotten", 1, 600_000), pings("remembered", 1, 20 * 86_400_000));
  expect(dots[0]?.x).toBeLessThan(0.75);
});

const observation = (tsNs: bigint, subject: string, type: "first-seen" | "status-change") =>
  newSyncEvent("observation", tsNs, {
    type,
    observer: "ann",
    subject,
    start_time: 1n,
    online_state: "ONLINE",
    importance: 2n,
  });
/** One event of each priority. Each call has its own target, so no event replaces another. */
const eventsAbout = (target: string, tsNs: bigint) => [
  newSyncEvent("ping", tsNs, { observer: "ann", target, rtt: 1 }),
  newSyncEvent("seen", tsNs, { observer: "ann", subject: target, via: "zine" }),
  newSyncEvent("social", tsNs, { type: "tease", actor: "ann", target, reason: "random" }),
  observation(tsNs, target, "status-change"),
  observation(tsNs, target, "first-seen"),
];
const origins: readonly (readonly [target: string, AddOptions])[] = [
  ["friend", { proof: "proven" }],
  ["unknown", { proof: "proven" }],
  ["rumoured", { proof: "vouched", voucher: "ann" }],
  ["slandered", { proof: "vouched", voucher: "eve" }],
];

test("a full ledger forgets the rows from top to bottom, whatever the age of their events", () => {
  const count = 5 * origins.length;
  const times = fc.array(fc.bigInt(1n, 1000n), { minLength: count, maxLength: count });
  fc.assert(
    fc.property(times, (timesS) => {
      const ledger = createLedger({
        capacity: 1000,
        isKnown: (name) => name !== "unknown",
        tierOf: (name) => (name === "eve" ? "new" : "trusted"),
      });
      const statsAbout = trackMemory(ledger, () => atMs);
      for (const [origin, [target, options]] of origins.entries())
        for (let kind = 0; kind < 5; kind++) {
          const tsNs = timesS[5 * origin + kind]! * 1_000_000_000n;
          addEvent(ledger, eventsAbout(target, tsNs)[kind]!, options);
        }
      const heldInRows = () =>
        tableRowsOf(statsAbout(null)).flatMap(({ tier, remembered }) =>
          Array(remembered).fill(tier),
        );
      const shown = heldInRows();
      expect(shown).toHaveLength(count);
      expect([...new Set(shown)]).toEqual(
        layOutChart(statsAbout(null)).rows.map(({ tier }) => tier),
      );
      for (let forgotten = 1; forgotten < count; forgotten++) {
        ledger.setCapacity(count - forgotten);
        expect(heldInRows()).toEqual(shown.slice(forgotten));
      }
    }),
    { numRuns: 20 },
  );
});
