import { expect, test } from "vitest";
import { newSyncEvent } from "../../../nara/events/sync-event.ts";
import { createLedger } from "../../../nara/ledger/ledger.ts";
import { addEvent } from "../../../nara/testing/add-event.ts";
import { maxCountedNaras, trackMemory } from "./memory.ts";

const ns = (seconds: number): bigint => BigInt(seconds) * 1_000_000_000n;
const tease = (atS: number, target: string) =>
  newSyncEvent("social", ns(atS), { type: "tease", actor: "ann", target, reason: "random" });
const report = (atS: number) =>
  newSyncEvent("observation", ns(atS), {
    type: "status-change",
    observer: "ann",
    subject: "bob",
    online_state: "ONLINE",
    importance: 2n,
  });

function createMemory(capacity = 100, strangers = new Set<string>()) {
  const ledger = createLedger({
    capacity,
    isKnown: (name) => !strangers.has(name),
    tierOf: (name) => (strangers.has(name) ? "new" : "trusted"),
  });
  const statsAbout = trackMemory(ledger, () => 1_000_000);
  const counts = (name: string | null = null) =>
    Object.fromEntries(
      statsAbout(name).series.map(({ tier, fate, buckets }) => [
        `${tier} ${fate}`,
        buckets.reduce((sum, { count }) => sum + count, 0),
      ]),
    );
  return { ledger, statsAbout, counts };
}

test("replaced pings and reports are not forgotten", () => {
  const { ledger, counts } = createMemory();
  for (let atS = 1; atS <= 22; atS++) {
    addEvent(ledger, newSyncEvent("ping", ns(atS), { observer: "ann", target: "bob", rtt: atS }));
    addEvent(ledger, report(atS));
  }
  expect(counts()).toEqual({
    "ping remembered": 5,
    "presence remembered": 20,
  });
});

test("evictions are counted in total and for each nara, and removed naras are not", () => {
  const { ledger, counts } = createMemory();
  for (const [index, name] of ["bob", "eve", "bob", "eve"].entries())
    addEvent(ledger, tease(index + 1, name));
  ledger.setCapacity(3);
  ledger.removeNaras(["eve"]);
  expect(counts()).toEqual({ "social remembered": 1, "social forgotten": 1 });
  expect(counts("ann")).toEqual(counts());
  expect(counts("bob")).toEqual({ "social remembered": 1, "social forgotten": 1 });
  expect(counts("nobody")).toEqual({});
});

test("an event that loses a voucher, or gets a better copy, is not forgotten", () => {
  const { ledger, counts } = createMemory();
  for (const voucher of ["eve", "zoe"]) addEvent(ledger, report(1), { proof: "vouched", voucher });
  ledger.purgeOnNewKey("eve", "key");
  addEvent(ledger, report(1));
  expect(counts()).toEqual({ "presence remembered": 1 });
  expect(counts("bob")).toEqual(counts());
});

test("with too many names, the total stays exact, and a nara's counts are marked as partial", () => {
  const { ledger, counts, statsAbout } = createMemory(1);
  for (let index = 0; index <= maxCountedNaras; index++)
    addEvent(ledger, tease(index + 1, `sybil-${index}`));
  expect(counts()["social forgotten"]).toBe(maxCountedNaras);
  expect(statsAbout(null).isPartial).toBe(false);
  expect(statsAbout("sybil-0")).toMatchObject({ series: [], isPartial: true });
});

test("counts stay exact when a nara becomes known or unknown while its events are stored", () => {
  const strangers = new Set(["bob", "eve"]);
  const { ledger, counts } = createMemory(100, strangers);
  for (const name of strangers) addEvent(ledger, tease(1, name));
  expect(counts()).toEqual({ "stranger remembered": 2 });
  strangers.clear();
  ledger.removeNaras(["eve"]);
  expect(counts()).toEqual({ "social remembered": 1 });
  strangers.add("bob");
  ledger.removeNaras(["bob"]);
  expect(counts()).toEqual({});
});

test("hearsay leaves the tier of strangers when a trusted nara vouches for it", () => {
  const { ledger, counts } = createMemory(100, new Set(["eve"]));
  addEvent(ledger, report(1), { proof: "vouched", voucher: "eve" });
  expect(counts()).toEqual({ "stranger remembered": 1 });
  addEvent(ledger, report(1), { proof: "vouched", voucher: "zoe" });
  expect(counts()).toEqual({ "social remembered": 1 });
});
