import fc from "fast-check";
import { expect, test } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { newSyncEvent, priorityOf, type SyncEvent } from "../events/sync-event.ts";
import { addEvent } from "../testing/add-event.ts";
import { createLedger, type Ledger, trimInSteps } from "./ledger.ts";

const tease = (tsNs: bigint, actor = "alice", target = "bob") =>
  newSyncEvent("social", tsNs, { type: "tease", actor, target });
const ping = (tsNs: bigint, observer = "alice", target = "bob") =>
  newSyncEvent("ping", tsNs, { observer, target, rtt: 5 });
const restart = (tsNs: bigint, subject = "bob") =>
  newSyncEvent("observation", tsNs, {
    observer: "alice",
    subject,
    type: "restart",
    importance: 3n,
    start_time: 1n,
  });
const heyThere = (tsNs: bigint, name: string) =>
  newSyncEvent("hey-there", tsNs, { From: name, PublicKey: "key" });
const ledgerOf = (capacity: number, ...events: readonly SyncEvent[]): Ledger => {
  const ledger = createLedger({ capacity });
  for (const event of events) addEvent(ledger, event);
  return ledger;
};

test("an event is added only once", () => {
  const ledger = createLedger({ capacity: 10 });
  const event = tease(1n);
  expect(addEvent(ledger, event)).toMatchObject({ ok: true, value: { event, proof: "proven" } });
  expect(addEvent(ledger, { ...event })).toEqual({ ok: false, error: "duplicate" });
  expect(ledger.get(event.id)).toEqual(event);
  expect(ledger.count()).toBe(1);
});

test("events are found by kind, by name and by time", () => {
  const events = [tease(30n), ping(10n, "carol", "alice"), heyThere(20n, "bob"), ping(20n)];
  const ledger = ledgerOf(10, ...events);
  expect(ledger.events()).toEqual(events);
  expect(ledger.ofKind("ping")).toEqual([events[1], events[3]]);
  expect(ledger.about("carol")).toEqual([events[1]]);
  expect(ledger.about("bob")).toEqual([events[0], events[2], events[3]]);
  expect(ledger.about("")).toEqual([]);
  expect(ledger.since(10n)).toEqual([events[2], events[3], events[0]]);
  expect(ledger.since(30n)).toEqual([]);
  expect([...ledger.countsByKind()]).toEqual([
    ["social", 1],
    ["ping", 2],
    ["hey-there", 1],
  ]);
});

const anyEvent = fc.oneof(
  fc.tuple(fc.bigInt(-3n, 9n), fc.constantFrom("a", "b", "")).map(([ts, name]) => tease(ts, name)),
  fc.tuple(fc.bigInt(-3n, 9n), fc.constantFrom("a", "b")).map(([ts, name]) => ping(ts, name)),
  fc.tuple(fc.bigInt(-3n, 9n), fc.constantFrom("a", "b")).map(([ts, name]) => restart(ts, name)),
  fc.tuple(fc.bigInt(-3n, 9n), fc.constantFrom("a", "b")).map(([ts, name]) => heyThere(ts, name)),
);

test("the ledger never exceeds its capacity, and its indexes stay consistent", () => {
  fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 8 }),
      fc.array(anyEvent, { maxLength: 60 }),
      (capacity, events) => {
        const ledger = createLedger({ capacity });
        for (const event of events) {
          const before = ledger.count();
          const result = addEvent(ledger, event);
          const isMore = result.ok && result.value.removed === undefined;
          expect(ledger.count()).toBe(isMore ? before + 1 : before);
          expect(ledger.count()).toBeLessThanOrEqual(capacity);
          expect(addEvent(ledger, event).ok).toBe(false);
        }
        const stored = ledger.events();
        const byTime = stored.toSorted((left, right) => Number(left.tsNs - right.tsNs));
        expect(ledger.since(-100n)).toEqual(byTime);
        expect(ledger.criticalCount()).toBe(
          stored.filter((event) => priorityOf(event) === 0).length,
        );
        expect([...ledger.countsByKind().values()].reduce((sum, count) => sum + count, 0)).toBe(
          stored.length,
        );
        for (const name of ["a", "b"]) {
          expect(ledger.about(name).every((event) => ledger.has(event.id))).toBe(true);
        }
      },
    ),
  );
});

test("eviction depends on importance and age, not on the order of arrival", () => {
  const key = (event: SyncEvent) => [-priorityOf(event), Number(event.tsNs)] as const;
  fc.assert(
    fc.property(
      fc.integer({ min: 1, max: 8 }),
      fc.uniqueArray(anyEvent, { selector: ({ id }) => id }),
      (capacity, events) => {
        const ledger = ledgerOf(capacity, ...events);
        const all = ledgerOf(1000, ...events).events();
        const best = all
          .toSorted((left, right) => key(right)[0] - key(left)[0] || key(right)[1] - key(left)[1])
          .slice(0, capacity);
        const rank = (list: readonly SyncEvent[]) => list.map((event) => key(event).join()).sort();
        expect(rank(ledger.events())).toEqual(rank(best));
      },
    ),
  );
});

const anyVoucher = fc.option(fc.constantFrom("carol", "dave"), { nil: undefined });
const addEntry = (ledger: Ledger, [event, voucher]: readonly [SyncEvent, string | undefined]) =>
  addEvent(ledger, event, voucher === undefined ? {} : { proof: "vouched", voucher });

test("with enough capacity, neither the order of arrival nor duplicates matter", () => {
  fc.assert(
    fc.property(
      fc
        .array(fc.tuple(anyEvent, anyVoucher), { maxLength: 20 })
        .chain((entries) =>
          fc.tuple(
            fc.constant(entries),
            fc.shuffledSubarray([...entries, ...entries], { minLength: 2 * entries.length }),
          ),
        ),
      ([entries, shuffled]) => {
        const facts = (ledger: Ledger) =>
          ledger
            .events()
            .filter(({ kind }) => kind !== "ping")
            .map(({ id }) => [
              id,
              ledger.trustOf(id)?.proof,
              ledger.trustOf(id)?.vouchers.toSorted(),
            ])
            .sort();
        const ordered = createLedger({ capacity: 1000 });
        const reordered = createLedger({ capacity: 1000 });
        for (const entry of entries) addEntry(ordered, entry);
        for (const entry of shuffled) addEntry(reordered, entry);
        expect(facts(reordered)).toEqual(facts(ordered));
      },
    ),
  );
});

test("listeners are notified of every removed event, for any sequence of operations", () => {
  fc.assert(
    fc.property(
      fc.array(
        fc.oneof(
          { weight: 20, arbitrary: fc.tuple(anyEvent, anyVoucher) },
          fc.nat({ max: 8 }),
          fc.constantFrom("a", "b"),
        ),
        { maxLength: 80 },
      ),
      (steps) => {
        const ledger = createLedger({ capacity: 8 });
        const followed = new Map<string, SyncEvent>();
        ledger.onRemove(({ event }) => {
          expect(followed.delete(event.id)).toBe(true);
        });
        ledger.onAdd(({ event }) => followed.set(event.id, event));
        for (const step of steps) {
          if (typeof step === "number") ledger.setCapacity(step);
          else if (typeof step === "string") ledger.removeNaras([step]);
          else addEntry(ledger, step);
          expect(ledger.count()).toBeLessThanOrEqual(ledger.capacity);
          const stored = ledger.events();
          expect(new Set(stored)).toEqual(new Set(followed.values()));
          const vouched = stored.filter(({ id }) => ledger.trustOf(id)?.proof === "vouched");
          expect(ledger.vouchedCount()).toBe(vouched.length);
        }
      },
    ),
  );
});

test("removed events are reported with their reason", () => {
  const ledger = ledgerOf(8, ping(1n), ping(2n), ping(3n), ping(4n), ping(5n), ping(6n), tease(1n));
  addEvent(ledger, heyThere(7n, "carol"));
  const removals: string[] = [];
  ledger.onRemove(({ event, reason }) => removals.push(`${event.kind} ${reason}`));
  ledger.removeNaras(["carol"]);
  ledger.setCapacity(2);
  expect(removals).toEqual(["hey-there removed", ...Array(4).fill("ping capacity")]);
  expect(ledger.version()).toBe(3);
  expect(ledger.capacity).toBe(2);
});

test("all remaining events are found after the capacity was reduced and increased again", () => {
  const ledger = ledgerOf(
    100,
    ...Array.from({ length: 60 }, (_, index) => tease(BigInt(index + 1))),
  );
  ledger.setCapacity(10);
  ledger.setCapacity(100);
  addEvent(ledger, restart(99n));
  expect(ledger.count()).toBe(11);
  expect(ledger.events().every(({ id }) => ledger.has(id))).toBe(true);
  expect(ledger.since(0n)).toEqual(ledger.events());
});

test("a large ledger whose capacity is reduced is trimmed incrementally, and does not grow meanwhile", async () => {
  const ledger = createLedger({ capacity: 3000 });
  for (let index = 1n; index <= 3000n; index++)
    addEvent(ledger, index > 2990n ? restart(index) : tease(index));
  const clock = createVirtualClock();
  const sizes = [ledger.count()];
  ledger.setCapacity(10);
  expect(ledger.count()).toBeGreaterThan(1000);
  trimInSteps(ledger, {
    after(delayMs, task) {
      const before = ledger.count();
      expect(addEvent(ledger, tease(5000n + BigInt(before))).ok).toBe(true);
      expect(ledger.count()).toBe(before);
      sizes.push(before);
      return clock.after(delayMs, task);
    },
  });
  await clock.pass({ seconds: 1 });
  expect(sizes.length).toBeGreaterThan(3);
  expect(sizes).toEqual(sizes.toSorted((left, right) => right - left));
  expect(ledger.count()).toBe(10);
  expect(ledger.trim()).toBe(true);
  expect(ledger.events().every(({ kind }) => kind === "observation")).toBe(true);
});

test("searching and counting by name stay correct while events are added and evicted", () => {
  const ledger = createLedger({ capacity: 4 });
  const names = ["ann", "annabel", "bob", "joanna", "zoe"];
  for (let index = 0; index < 40; index++) {
    const [actor = "", target = "", emitter = ""] = [index, index * 3 + 1, index * 7 + 2].map(
      (number) => names[number % names.length],
    );
    addEvent(ledger, { ...tease(BigInt(index + 1), actor, target), emitter, sig: "c2ln" });
    for (const part of ["ann", "bob", "zoe", "nobody"]) {
      const named = (name: string): boolean => name.includes(part);
      const expected = ledger
        .newest(9)
        .filter(({ payload, emitter }) =>
          "actor" in payload ? [payload.actor, payload.target, emitter].some(named) : false,
        );
      expect(ledger.newest(9, undefined, { named })).toEqual(expected);
      const old = expected.filter(({ tsNs }) => tsNs <= BigInt(index));
      expect(ledger.newest(9, undefined, { named, upToNs: BigInt(index) })).toEqual(old);
    }
  }
});

test("the latest events are found in order", () => {
  const ledger = ledgerOf(10, tease(3n), ping(5n), tease(1n), tease(4n));
  expect(ledger.newest(2)).toEqual([ping(5n), tease(4n)]);
  expect(ledger.newest(2, ({ kind }) => kind === "social")).toEqual([tease(4n), tease(3n)]);
  expect(ledger.since(1n, 2)).toEqual([tease(3n), tease(4n)]);
  expect(ledger.targeting("social", "bob")).toEqual([tease(3n), tease(1n), tease(4n)]);
});

test("a frozen event is added unchanged", () => {
  const event = tease(1n);
  Object.freeze(event.payload);
  expect(ledgerOf(1, Object.freeze(event)).events()).toEqual([event]);
});
