import { expect, test } from "vitest";
import { createTieredStore, type TrustTier } from "./tiers.ts";

/** Creates a store with a capacity of 20, in which the value of an entry is its tier. */
function smallStore() {
  const evicted: string[] = [];
  const store = createTieredStore<TrustTier>({
    max: 20,
    tierOf: (_, tier) => tier,
    onEvicted: (key) => void evicted.push(key),
  });
  const add = (count: number, prefix: string, tier: TrustTier): void => {
    for (let index = 0; index < count; index++) store.set(`${prefix}${index}`, tier);
  };
  return { store, evicted, add };
}

test("a flood of new entries evicts only entries of the tier new", () => {
  const { store, evicted, add } = smallStore();
  add(10, "friend-", "stayed");
  add(100, "flood-", "new");
  expect(store.size).toBe(20);
  expect(evicted).toEqual(Array.from({ length: 90 }, (_, index) => `flood-${index}`));
});

test("within the tier stayed, entries with the least uptime are evicted first, regardless of insertion order", () => {
  const store = createTieredStore<number>({
    max: 3,
    tierOf: () => "stayed",
    onlineMsOf: (ms) => ms,
  });
  for (const [name, ms] of Object.entries({ first: 20, brief: 10, regular: 30, last: 10 }))
    store.set(name, ms);
  expect([...store.entries()].map(([name]) => name)).toEqual(["first", "regular", "last"]);
});

test("setting an entry of the tier new again delays its eviction", () => {
  const { store, evicted, add } = smallStore();
  add(20, "visitor-", "new");
  store.set("visitor-0", "new");
  store.set("latecomer", "new");
  expect(evicted).toEqual(["visitor-1"]);
});

test("the tier new gets a quarter of the capacity, by evicting the latest entries of the next lowest tier", () => {
  const { evicted, add } = smallStore();
  add(3, "stayed-", "stayed");
  add(12, "trusted-", "trusted");
  add(5, "bootstrap-", "bootstrap");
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

test("entries of bootstrap peers are never evicted", () => {
  const { evicted, add } = smallStore();
  add(19, "bootstrap-", "bootstrap");
  add(10, "visitor-", "new");
  expect(evicted.filter((key) => key.startsWith("bootstrap"))).toEqual([]);
});
