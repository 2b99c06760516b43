import fc from "fast-check";
import { expect, test } from "vitest";
import { newSyncEvent, type SyncEvent } from "../events/sync-event.ts";
import { createLedger, type Ledger } from "../ledger/ledger.ts";
import { addEvent } from "../testing/add-event.ts";
import { unlimited } from "../testing/unlimited-clout.ts";
import { limitsFor } from "../trust/clout-allowance.ts";
import { type CloutGiver, createClout } from "./clout.ts";
import type { Forgetting } from "./clout-groups.ts";
import type { CloutTrust } from "./clout-limits.ts";
import { sumPoints } from "./clout-limits.ts";
import { createProjections, type Projections } from "./projections.ts";

const giver: CloutGiver = {
  soulText: "test-soul",
  personality: { agreeableness: 40, sociability: 75, chill: 20 },
};
const nowNs = 5_000_000_000_000n;
const nowS = 5000;
const names = ["alice", "bob", "carol"];

const anyName = fc.constantFrom(...names);
const anyTime = fc
  .integer({ min: 1, max: 4000 })
  .map((seconds) => BigInt(seconds) * 1_000_000_000n);
const anySocial = fc
  .record({
    tsNs: anyTime,
    actor: anyName,
    target: anyName,
    type: fc.constantFrom("tease", "observed", "gossip", "observation", "service"),
    reason: fc.constantFrom("", "comeback", "random", "journey-pass", "offline", "stash-stored"),
  })
  .map(({ tsNs, ...payload }) => newSyncEvent("social", tsNs, payload));
const anyPing = fc
  .record({
    tsNs: anyTime,
    observer: anyName,
    target: anyName,
    rtt: fc.integer({ min: 1, max: 300 }),
  })
  .map(({ tsNs, ...payload }) => newSyncEvent("ping", tsNs, payload));
const anyEvent: fc.Arbitrary<SyncEvent> = fc.oneof(anySocial, anyPing);
const anyStep = fc.record({
  event: anyEvent,
  voucher: fc.option(anyName, { nil: undefined, freq: 2 }),
});

const addWithVoucher = (ledger: Ledger, event: SyncEvent, voucher?: string) =>
  addEvent(ledger, event, voucher === undefined ? {} : { proof: "vouched", voucher });

const snapshot = ({ clout, teases, roundTrips }: Projections) => ({
  partners: names.map(teases.topPartnersOf),
  clout: clout.scores(nowS),
  teases: teases.givenByName(),
  gridMs: roundTrips.gridMs(),
});

test("after any history, incrementally updated projections equal a rebuild from the remaining events", () => {
  const history = fc.array(anyStep, { maxLength: 60 });
  fc.assert(
    fc.property(history, fc.integer({ min: 1, max: 30 }), anyName, (steps, capacity, left) => {
      const ledger = createLedger({ capacity });
      const incremental = createProjections(ledger, giver, unlimited);
      for (const [index, { event, voucher }] of steps.entries()) {
        addWithVoucher(ledger, event, voucher);
        if (index % 7 === 6) snapshot(incremental);
        if (index % 20 === 19) ledger.removeNaras([left]);
      }
      ledger.setCapacity(Math.ceil(capacity / 2));
      const replayed = createProjections(ledger, giver, unlimited);
      expect(snapshot(incremental)).toEqual(snapshot(replayed));
      for (const name of names) ledger.removeNaras([name]);
      const empty = createProjections(createLedger({ capacity }), giver, unlimited);
      expect(snapshot(incremental)).toEqual(snapshot(empty));
    }),
    { numRuns: 300 },
  );
});

test("the clout at any moment equals a rebuild from the events up to it, with the limits of then", () => {
  /** Everybody but alice is limited, by an allowance that grows quickly. */
  const trustAt = (clockS: number): CloutTrust => ({
    isBelievedInFull: (name) => name === "alice",
    cloutLimitsOf: (_, traits, atS = clockS) => limitsFor(traits, atS / 1000),
  });
  const forgetting: Forgetting = () => (name) => (name === "carol" ? "person" : "resident");
  const build = (events: readonly SyncEvent[], clockS: number) => {
    const clout = createClout(giver, trustAt(clockS), forgetting);
    for (const event of events) clout.add(event);
    return clout;
  };
  const history = fc.array(anySocial, { maxLength: 120, size: "max" });
  fc.assert(
    fc.property(history, fc.integer({ min: 0, max: nowS }), (events, atS) => {
      const past = build(events, nowS);
      const earlier = events.filter(({ tsNs }) => tsNs <= BigInt(atS) * 1_000_000_000n);
      const rebuilt = build(earlier, atS).scores(atS);
      for (const name of names) {
        const terms = past.replayOf(name).termsAt(atS);
        expect(terms.length > 0).toBe(rebuilt.has(name));
        expect(sumPoints(terms)).toBeCloseTo(rebuilt.get(name) ?? 0, 9);
      }
    }),
  );
});

test("clout follows every change of belief, role and forgetfulness between two readings", () => {
  const world = fc.record({
    believed: fc.subarray(names),
    roles: fc.option(
      fc.array(fc.constantFrom("person", "resident", "go"), { minLength: names.length }),
      { nil: undefined, freq: 3 },
    ),
  });
  const history = fc.array(anySocial, { maxLength: 60, size: "max" });
  fc.assert(
    fc.property(history, fc.array(world, { minLength: 2 }), (events, worlds) => {
      let now = worlds[0]!;
      const build = () => {
        const trust: CloutTrust = {
          isBelievedInFull: (name) => now.believed.includes(name),
          cloutLimitsOf: (_, traits) => limitsFor(traits, 0),
        };
        const roleOf = (name: string) => now.roles?.[names.indexOf(name)] ?? "go";
        const clout = createClout(giver, trust, () => now.roles && roleOf);
        for (const event of events) clout.add(event);
        return clout;
      };
      const kept = build();
      for (const [index, next] of worlds.entries()) {
        now = next;
        const fresh = build();
        if (index % 2 === 0) expect(kept.scores(nowS)).toEqual(fresh.scores(nowS));
        for (const name of names)
          expect(kept.termsOf(name, nowS)).toEqual(fresh.termsOf(name, nowS));
      }
    }),
  );
});

test("reading all clout asks about each nara once, however many events there are", () => {
  const asked: string[] = [];
  const roleOf = (name: string) => (asked.push(name) ? "resident" : "person");
  const clout = createClout(giver, unlimited, () => roleOf);
  for (const event of fc.sample(anySocial, { numRuns: 2000, seed: 1 })) clout.add(event);
  for (const atS of [nowS, nowS + 1]) {
    clout.scores(atS);
    expect(asked.length).toBeGreaterThan(0);
    expect(new Set(asked).size).toBe(asked.splice(0).length);
  }
});

const tease = (tsNs: bigint, actor = "alice", target = "bob") =>
  newSyncEvent("social", tsNs, { type: "tease", actor, target });

test("the projections update as soon as the ledger adds or removes an event", () => {
  const ledger = createLedger({ capacity: 10 });
  const { teases } = createProjections(ledger, giver, unlimited);
  addEvent(ledger, tease(nowNs));
  expect(teases.givenByName().get("alice")).toBe(1);
  ledger.removeNaras(["bob"]);
  expect(teases.givenByName().has("alice")).toBe(false);
});
