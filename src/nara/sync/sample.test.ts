import { expect, test } from "vitest";
import { createSeededRandom } from "../../simulation/seeded-random.ts";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { toSamplePool } from "../ledger/event-store.ts";
import { createWeights, sampleEvents } from "./sample.ts";
import { matcherOf } from "./sync-request.ts";

const nowNs = 1_790_000_000_000_000_000n;
const dayNs = 86_400_000_000_000n;
const tease = (tsNs: bigint, actor = "alice") =>
  newSyncEvent("social", tsNs, { type: "tease", actor, target: "bob", reason: "random" });
const heyThere = (tsNs: bigint) =>
  newSyncEvent("hey-there", tsNs, { From: "carol", PublicKey: "key" });
const sampler = (seed: string) => ({ me: "me", nowNs, random: createSeededRandom(seed) });
const series = (count: number, make: (index: bigint) => SyncEvent) =>
  Array.from({ length: count }, (_, index) => make(BigInt(index + 1)));

test("a sample contains all important events and a draw of the others, the oldest first", () => {
  const critical = series(3, (index) => heyThere(nowNs - index * dayNs));
  const others = series(100, (index) => tease(nowNs - index * dayNs));
  const sample = sampleEvents([...others, ...critical], 10, sampler("a"));
  expect(sample).toHaveLength(10);
  expect(sample.filter(({ kind }) => kind === "hey-there")).toHaveLength(3);
  expect(sample.map(({ tsNs }) => tsNs)).toEqual(
    sample.map(({ tsNs }) => tsNs).toSorted((a, b) => Number(a - b)),
  );
});

test("with too many important events the sample contains the oldest of them, and no others", () => {
  const critical = series(8, (index) => heyThere(nowNs - index));
  const sample = sampleEvents([...series(5, tease), ...critical], 4, sampler("a"));
  expect(sample).toEqual(critical.toReversed().slice(0, 4));
  expect(sampleEvents(critical, 0, sampler("a"))).toEqual([]);
});

test("a sample that is larger than the ledger contains all events, even very old ones", () => {
  const ancient = [tease(1n), tease(-(2n ** 63n)), tease(nowNs - 15_400n * dayNs)];
  expect(new Set(sampleEvents(ancient, 9, sampler("a")))).toEqual(new Set(ancient));
});

test("recent events and own events are drawn more often", () => {
  const recent = series(50, (index) => tease(nowNs - index));
  const old = series(50, (index) => tease(nowNs - 60n * dayNs - index));
  const own = series(50, (index) => tease(nowNs - 60n * dayNs - index, "me"));
  const count = { recent: 0, old: 0, own: 0 };
  const random = createSeededRandom("b");
  for (let draw = 0; draw < 200; draw++) {
    for (const event of sampleEvents([...recent, ...old, ...own], 30, {
      me: "me",
      nowNs,
      random,
    })) {
      if (recent.includes(event)) count.recent++;
      else if (own.includes(event)) count.own++;
      else count.old++;
    }
  }
  expect(count.recent).toBeGreaterThan(5 * count.own);
  expect(count.own).toBeGreaterThan(1.3 * count.old);
});

test("after a year a weight is almost 0, and the same random numbers give the same sample", () => {
  const yearAgoNs = nowNs - 365n * dayNs;
  const weight = createWeights({ me: "me", nowNs }).weightOf(
    tease(yearAgoNs),
    Number(yearAgoNs),
    1,
  );
  expect(weight).toBeGreaterThan(0);
  expect(weight).toBeLessThan(1e-7);
  const events = series(500, (index) => tease(nowNs - index * dayNs));
  const draw = () => sampleEvents(events, 20, sampler("same"));
  expect(draw()).toEqual(draw());
});

test("only events that match the filter are drawn", () => {
  const events = [heyThere(1n), tease(2n), tease(3n, "dave")];
  const wanted = { services: ["social"], subjects: ["dave", "nobody"] };
  expect(sampleEvents(events, 5, sampler("a"), matcherOf(wanted))).toEqual([events[2]]);
});

test("a small sample reads only a small part of a large pool", () => {
  const pool = toSamplePool(series(20_000, (index) => tease(nowNs - index * 1_000_000_000n)));
  let reads = 0;
  const eventAt = (index: number) => {
    reads++;
    return pool.eventAt(index);
  };
  const countingPool = { ...pool, eventAt };
  expect(sampleEvents(countingPool, 50, sampler("a"))).toHaveLength(50);
  expect(reads).toBeLessThan(1000);
});
