import fc from "fast-check";
import { expect, test } from "vitest";
import { msOf, nsOfMs } from "../../../nara/base/nanoseconds.ts";
import { isTrace } from "../../../nara/events/presence-traces.ts";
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
import { createSeries, listScoresAt } from "./clout-series.ts";
import { findTrend } from "./clout-trend.ts";

const nowMs = new Date(2027, 0, 20, 15, 30).getTime();
const bornAtMs = nowMs - 20 * dayMs;
const personality = { agreeableness: 50, sociability: 60, chill: 40 };
const ties: Record<string, Ties> = {
  ann: { isOwn: true },
  pim: { isResident: true },
  muted: { isBlockedByUser: true },
};
const judge = createGate({
  policy: () => "folded",
  tiesOf: ({ name = "" }) => ties[name] ?? {},
  visits: { isPerson: () => true, wasThereAt: () => false },
}).open();

/** Returns Ann's nara as it is at `clockMs`, with only the events up to then. */
function createAnn(events: readonly SyncEvent[], clockMs = nowMs, isForgetful = false) {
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
    () => (isForgetful ? kindOf : undefined),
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

const kindOf = (name: string) => (name === "pim" ? "resident" : "person");
const toS = (atMs: number): number => Math.floor(atMs / 1000);
const ago = (days: number): bigint => nsOfMs(Math.floor(nowMs - days * dayMs));
const deeds = {
  tease: (name: string) => userTeasePayload(name, "pim"),
  automatic: (name: string) => ({ type: "tease", actor: name, target: "pim", reason: "random" }),
  carried: (name: string) => journeyPayload("pim", name, "journey-pass"),
  home: (name: string) => journeyPayload(name, name, "journey-complete"),
  passedOn: (name: string) => journeyPayload("cy", name, "journey-pass"),
  teasedBlocked: (name: string) => userTeasePayload(name, "muted"),
  lost: (name: string) => journeyPayload("pim", name, "journey-timeout"),
};
const did = (deed: keyof typeof deeds, name: string, daysAgo: number) =>
  newSyncEvent("social", ago(daysAgo), deeds[deed](name));
/** @param maxAge in millionths of a day. Half of the deeds are from the last minutes */
const anyDeed = (maxAge: number) =>
  fc
    .tuple(
      fc.constantFrom(...(Object.keys(deeds) as (keyof typeof deeds)[])),
      fc.constantFrom("ann", "bob"),
      fc.oneof(fc.nat(maxAge), fc.nat(3000)),
    )
    .map(([deed, name, age]) => did(deed, name, age / 1e6));
const anyEvents = fc.array(anyDeed(18_000_000), { maxLength: 40, size: "max" });
const options = { seed: 1, numRuns: 40 };

test("each moment of a chart equals a rebuild from the events up to it, and the last is the figure", () => {
  fc.assert(
    fc.property(anyEvents, fc.constantFrom("ann", "bob"), (events, name) => {
      const { nara, scoreOf } = createAnn(events);
      const moments = listCloutMoments(name, judge, nara);
      expect(moments.at(-1)).toEqual({ atMs: nowMs, points: scoreOf(name) });
      for (const { atMs, points, deed } of moments) {
        // A rebuild cannot tell the events of one second apart.
        const inSecond = events.filter(({ tsNs }) => toS(msOf(tsNs)) === toS(atMs));
        const isStep = deed?.topic === "earlier" || deed?.topic === "news";
        if (deed === undefined || (!isStep && inSecond.length === 1))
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
      const moments = listCloutMoments("bob", judge, createAnn(events).nara);
      expect(moments.filter(({ deed }) => !deed).map(({ atMs }) => atMs)).toEqual([
        ...Array.from({ length: 13 }, (_, day) => new Date(2027, 0, 8 + day).getTime() - 1),
        nowMs,
      ]);
      const steps = moments.filter(({ deed }) => deed?.topic === "tease");
      expect(steps.map(({ atMs }) => atMs)).toEqual(teases.map(({ tsNs }) => msOf(tsNs)));
      for (const { atMs, points, deed } of steps)
        expect(points - deed!.change).toBeCloseTo(createAnn(events, atMs - 1000).scoreOf("bob"), 2);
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
  const timed = listCloutMoments("bob", judge, nara).filter(
    ({ atMs, deed }) => !isWholeDay(atMs + 1) && deed?.topic !== "news",
  );
  expect(timed.map(({ atMs }) => atMs)).toEqual([msOf(chosen.tsNs), msOf(blocked.tsNs), nowMs]);
  expect(listCloutMoments("muted", judge, nara)).toEqual([]);
});

test("the events about one postcard are one deed", () => {
  const journey = [3, 2.99998, 2.99996].map((days) => did("carried", "ann", days));
  const { nara } = createAnn([...journey, did("home", "ann", 2.9999), did("home", "ann", 1)]);
  const [first, ...later] = listCloutMoments("ann", judge, nara).filter(({ deed }) => deed);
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
  expect(findTrend(count, since.countedAtMs, nara)?.change).toEqual({ since, why });
});

test("without a last visit, the change is that of a day, if the day before is remembered", () => {
  const changeAfter = (days: number) => {
    const { nara, count } = createAnn([did("home", "ann", days)]);
    return findTrend(count, undefined, nara)?.change;
  };
  expect(changeAfter(1.1)).toMatchObject({ since: { countedAtMs: nowMs - dayMs }, why: "fading" });
  expect(changeAfter(0.9)).toBeUndefined();
});

const anyWeek = fc.array(anyDeed(7_000_000), { minLength: 5, maxLength: 60, size: "max" });

/** Returns every figure that a page shows of Ann and Bob, in a village that forgets visits. */
function readFigures(events: readonly SyncEvent[], lastVisitMs: number) {
  const { nara, count } = createAnn(events, nowMs, true);
  const charts = ["ann", "bob"].map((name) => ({
    name,
    moments: listCloutMoments(name, judge, nara),
  }));
  const timesMs = [
    nowMs - dayMs,
    lastVisitMs,
    ...charts.flatMap(({ moments }) => moments.map(({ atMs }) => atMs)),
  ];
  const ladders = new Map(timesMs.map((atMs) => [atMs, listScoresAt(atMs, nara)]));
  return { nara, count, charts, ladders, trend: findTrend(count, lastVisitMs, nara) };
}

test("in any week, all figures agree, and a chart moves only by a listed deed or by fading", () => {
  fc.assert(
    fc.property(anyWeek, fc.integer({ min: 1, max: 200 }), (events, hoursAway) => {
      const { nara, count, charts, ladders, trend } = readFigures(
        events,
        nowMs - hoursAway * 3_600_000,
      );
      const onLadder = (name: string, atMs: number) =>
        ladders.get(atMs)?.find((score) => score.name === name)?.points ?? 0;
      expect(onLadder("ann", nowMs)).toBeCloseTo(count.points, 9);
      const since = trend?.change?.since;
      if (since) expect(onLadder("ann", since.countedAtMs)).toBe(since.points);

      for (const { name, moments } of charts) {
        const terms = nara.projections.clout.termsOf(name, toS(nowMs));
        const teases = terms.flatMap(({ type, timesS }) => (type === "tease" ? timesS : []));
        expect(moments.filter(({ deed }) => deed?.topic === "tease")).toHaveLength(teases.length);
        for (const [index, { atMs, points, deed }] of moments.entries()) {
          if (deed === undefined) expect(onLadder(name, atMs)).toBeCloseTo(points, 9);
          expect(deed?.topic).not.toBe("news");
          const previous = moments[index - 1];
          if (previous === undefined || atMs - previous.atMs < 1000) continue;
          // This is the clout of the previous moment, with its limits, but older.
          const faded = createSeries(name, nara).pointsAt(
            atMs,
            ({ tsNs }) => msOf(tsNs) <= previous.atMs,
            previous.atMs,
          );
          expect(Math.abs(points - (deed?.change ?? 0) - faded)).toBeLessThan(0.1);
        }
      }
    }),
    options,
  );
});

test("forgetting changes no figure", () => {
  fc.assert(
    fc.property(anyWeek, (events) => {
      const isForgotten = (event: SyncEvent) => isTrace(event, kindOf) && event.tsNs < ago(1);
      const { nara: _, ...before } = readFigures(events, nowMs - 2 * dayMs);
      const kept = events.filter((event) => !isForgotten(event));
      expect(readFigures(kept, nowMs - 2 * dayMs)).toMatchObject(before);
    }),
    options,
  );
});

test("a limit that rises with age is a step of its own", () => {
  const teases = Array.from({ length: 40 }, (_, index) => did("tease", "bob", 3 + index / 100));
  const moments = listCloutMoments("bob", judge, createAnn(teases).nara);
  const rises = moments.filter(({ deed }) => deed?.topic === "earlier");
  expect(rises.map(({ deed }) => tenthsOf(deed!.change))).toContain(1);
});
