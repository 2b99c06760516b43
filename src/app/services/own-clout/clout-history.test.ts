import fc from "fast-check";
import { expect, test } from "vitest";
import { msOf, nsOfMs } from "../../../nara/base/nanoseconds.ts";
import { userTeasePayload } from "../../../nara/events/social.ts";
import { newSyncEvent, type SyncEvent } from "../../../nara/events/sync-event.ts";
import { createLedger } from "../../../nara/ledger/ledger.ts";
import { createProjections } from "../../../nara/projections/projections.ts";
import { journeyPayload } from "../../../nara/services/postcards/journeys.ts";
import { addEvent } from "../../../nara/testing/add-event.ts";
import { limitsFor } from "../../../nara/trust/clout-allowance.ts";
import { tenthsOf } from "../../base/rounding.ts";
import { dayMs, isWholeDay } from "../../gate/days.ts";
import { createGate } from "../../gate/gate.ts";
import type { Ties } from "../../gate/standing.ts";
import { listCloutMoments } from "./clout-history.ts";
import { findTrend } from "./clout-trend.ts";

const nowMs = new Date(2027, 0, 20, 15, 30).getTime();
const bornAtMs = nowMs - 20 * dayMs;
const personality = { agreeableness: 50, sociability: 60, chill: 40 };
const ties: Record<string, Ties> = {
  ann: { isOwn: true },
  pim: { isResident: true },
  muted: { isBlockedByUser: true },
};
const gate = createGate({
  policy: () => "folded",
  tiesOf: ({ name = "" }) => ties[name] ?? {},
  visits: { isPerson: () => true, wasThereAt: () => false },
});

/** Returns Ann's nara as it is at `clockMs`, with only the events up to then. */
function createAnn(events: readonly SyncEvent[], clockMs = nowMs) {
  const ledger = createLedger({ capacity: 1000 });
  for (const event of events) if (toS(msOf(event.tsNs)) <= toS(clockMs)) addEvent(ledger, event);
  const projections = createProjections(
    ledger,
    { soulText: "soul", personality },
    {
      isBelievedInFull: (name) => name === "pim",
      cloutLimitsOf: (_, giver, atS = toS(clockMs)) =>
        limitsFor(giver, (atS * 1000 - bornAtMs) / dayMs / 10),
    },
  );
  const nara = {
    me: { name: "ann" },
    ledger,
    projections,
    clock: { nowNs: () => nsOfMs(clockMs) },
    lives: { summaryOf: () => ({ startMs: bornAtMs }) },
  } as unknown as Parameters<typeof listCloutMoments>[2];
  const scoreOf = (name: string) => projections.clout.scoreOf(name, toS(clockMs));
  return { nara, scoreOf, count: { points: scoreOf("ann"), countedAtMs: clockMs } };
}

const toS = (atMs: number): number => Math.floor(atMs / 1000);
const ago = (days: number): bigint => nsOfMs(Math.floor(nowMs - days * dayMs));
const deeds = {
  tease: (name: string) => userTeasePayload(name, "pim"),
  automatic: (name: string) => ({ type: "tease", actor: name, target: "pim", reason: "random" }),
  carried: (name: string) => journeyPayload("pim", name, "journey-pass"),
  home: (name: string) => journeyPayload(name, name, "journey-complete"),
  lost: (name: string) => journeyPayload("pim", name, "journey-timeout"),
};
const did = (deed: keyof typeof deeds, name: string, daysAgo: number) =>
  newSyncEvent("social", ago(daysAgo), deeds[deed](name));
const anyEvents = fc.array(
  fc
    .tuple(
      fc.constantFrom(...(Object.keys(deeds) as (keyof typeof deeds)[])),
      fc.constantFrom("ann", "bob"),
      fc.oneof(fc.nat(18_000_000), fc.nat(3000)),
    )
    .map(([deed, name, age]) => did(deed, name, age / 1e6)),
  { maxLength: 40, size: "max" },
);
const options = { seed: 1, numRuns: 40 };

test("each moment of a chart equals a rebuild from the events up to it, and the last is the figure", () => {
  fc.assert(
    fc.property(anyEvents, fc.constantFrom("ann", "bob"), (events, name) => {
      const { nara, scoreOf } = createAnn(events);
      const moments = listCloutMoments(name, gate, nara);
      expect(moments.at(-1)).toEqual({ atMs: nowMs, points: scoreOf(name) });
      for (const { atMs, points } of moments) {
        expect(points).toBeCloseTo(createAnn(events, atMs).scoreOf(name), 9);
        expect(nowMs - atMs).toBeLessThan(14 * dayMs);
      }
      const earliestMs = Math.min(nowMs, ...events.map(({ tsNs }) => msOf(tsNs)));
      expect(toS(moments[0]!.atMs)).toBeGreaterThanOrEqual(toS(earliestMs));
    }),
    options,
  );
});

test("a chart has the end of each remembered day of two weeks, and a step for each tease", () => {
  const hoursAgo = fc.uniqueArray(fc.integer({ min: 1, max: 12 * 24 }), { minLength: 1 });
  fc.assert(
    fc.property(hoursAgo, (hours) => {
      const teases = hours.toSorted((a, b) => b - a).map((age) => did("tease", "bob", age / 24));
      const events = [did("home", "bob", 15), ...teases];
      const moments = listCloutMoments("bob", gate, createAnn(events).nara);
      expect(moments.filter(({ deed }) => !deed).map(({ atMs }) => atMs)).toEqual([
        ...Array.from({ length: 13 }, (_, day) => new Date(2027, 0, 8 + day).getTime() - 1),
        nowMs,
      ]);
      const steps = moments.filter(({ deed }) => deed);
      expect(steps.map(({ atMs }) => atMs)).toEqual(teases.map(({ tsNs }) => msOf(tsNs)));
      for (const { atMs, points, deed } of steps)
        expect(points - deed!.change).toBeCloseTo(createAnn(events, atMs - 1000).scoreOf("bob"), 9);
    }),
    options,
  );
});

test("Home's line equals rebuilds at even intervals, and ends with the figure", () => {
  fc.assert(
    fc.property(anyEvents, (some) => {
      const events = [did("home", "ann", 8), ...some];
      const { nara, count } = createAnn(events);
      const { line } = findTrend(count, undefined, nara)!;
      const rebuilt = line.map((_, step) => {
        const atMs = nowMs - 7 * dayMs * (1 - step / (line.length - 1));
        return tenthsOf(createAnn(events, Math.round(atMs)).count.points) / 10;
      });
      expect(line).toEqual(rebuilt);
      expect(line.at(-1)).toBe(tenthsOf(count.points) / 10);
    }),
    options,
  );
});

test("a stranger's chart has the times of chosen deeds, but of nothing automatic", () => {
  const events = [2.3, 1.2].map((days) => did("automatic", "bob", days));
  const blocked = newSyncEvent("social", ago(0.4), userTeasePayload("bob", "muted"));
  const chosen = did("tease", "bob", 0.7);
  const { nara } = createAnn([...events, chosen, blocked, did("home", "muted", 1)]);
  const timed = listCloutMoments("bob", gate, nara).filter(({ atMs }) => !isWholeDay(atMs + 1));
  expect(timed.map(({ atMs }) => atMs)).toEqual([msOf(chosen.tsNs), nowMs]);
  expect(listCloutMoments("muted", gate, nara)).toEqual([]);
});

test("the events about one postcard are one deed", () => {
  const journey = [3, 2.99998, 2.99996].map((days) => did("carried", "ann", days));
  const { nara } = createAnn([...journey, did("home", "ann", 2.9999), did("home", "ann", 1)]);
  const [first, ...later] = listCloutMoments("ann", gate, nara).filter(({ deed }) => deed);
  expect(first?.deed).toMatchObject({ topic: "postcard", change: first?.points });
  expect(later).toHaveLength(1);
});

test.each([
  ["fading", []],
  ["postcard", [did("home", "ann", 0.1), did("home", "ann", 0.3), did("home", "ann", 0.5)]],
  ["lost-postcard", [0.1, 0.2, 0.3].map((days) => did("lost", "ann", days))],
])("the change since the last visit has the reason %s", (why, later) => {
  const events = [did("home", "ann", 3.1), ...later];
  const since = createAnn(events, nowMs - 3 * dayMs).count;
  const { nara, count } = createAnn(events);
  expect(findTrend(count, since, nara)?.change).toEqual({ since, why });
});

test("without a last visit, the change is that of a day, if the day before is remembered", () => {
  const changeAfter = (days: number) => {
    const { nara, count } = createAnn([did("home", "ann", days)]);
    return findTrend(count, undefined, nara)?.change;
  };
  expect(changeAfter(1.1)).toMatchObject({ since: { countedAtMs: nowMs - dayMs }, why: "fading" });
  expect(changeAfter(0.9)).toBeUndefined();
});
