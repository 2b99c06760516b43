import { expect, test } from "vitest";
import { createTieredStore, type TrustTier } from "./tiers.ts";

/** A store with 20 places. The value of an entry is its tier. */
function smallStore() {
  const evicted: string[] = [];
  const store = createTieredStore<TrustTier>({
    max: 20,
    tierOf: (_, tier) => tier,
    onEvicted: (key) => void evicted.push(key),
  });
  const add = (count: number, prefix: string, tier: TrustTier): void => {
    for (let at = 0; at < count; at++) store.set(`${prefix}${at}`, tier);
  };
  return { store, evicted, add };
}

test("a flood of new owners displaces only newcomers", () => {
  const { store, evicted, add } = smallStore();
  add(10, "friend-", "stayed");
  add(100, "flood-", "new");
  expect(store.size).toBe(20);
  expect(evicted).toEqual(Array.from({ length: 90 }, (_, at) => `flood-${at}`));
});

test("of naras that have stayed, those with the least time online go first, whenever they came", () => {
  const store = createTieredStore<number>({
    max: 3,
    tierOf: () => "stayed",
    onlineMsOf: (ms) => ms,
  });
  for (const [name, ms] of Object.entries({ first: 20, brief: 10, regular: 30, last: 10 }))
    store.set(name, ms);
  expect([...store.entries()].map(([name]) => name)).toEqual(["first", "regular", "last"]);
});

test("a newcomer that was set again stays longer", () => {
  const { store, evicted, add } = smallStore();
  add(20, "visitor-", "new");
  store.set("visitor-0", "new");
  store.set("latecomer", "new");
  expect(evicted).toEqual(["visitor-1"]);
});

test("newcomers get a quarter of the places, from the last added of the lowest other tier", () => {
  const { evicted, add } = smallStore();
  add(3, "stayed-", "stayed");
  add(12, "trusted-", "trusted");
  add(5, "guide-", "guide");
  add(6, "visitor-", "new");
  expect(evicted).toEqual([
    "stayed-2",
    "stayed-1",
    "stayed-0",
    "trusted-11",
    "trusted-10",
    "visitor-0",
  ]);
});

test("entries of guides are never forgotten", () => {
  const { evicted, add } = smallStore();
  add(19, "guide-", "guide");
  add(10, "visitor-", "new");
  expect(evicted.filter((key) => key.startsWith("guide"))).toEqual([]);
});
