import fc from "fast-check";
import { expect, test } from "vitest";
import { createIdIndex, createSlotOrder } from "./slots.ts";

/** Creates a slot order that sorts by `keys`, with ties broken by slot number. */
function orderOf(keys: readonly number[]) {
  const key = (slot: number): number => keys[slot] ?? 0;
  const goesBefore = (left: number, right: number): boolean =>
    key(left) === key(right) ? left < right : key(left) < key(right);
  const sorted = (slots: Iterable<number>) =>
    [...slots].sort((left, right) => key(left) - key(right) || left - right);
  return { order: createSlotOrder(goesBefore), key, sorted };
}

test("the slots are always sorted, whatever the order of additions and removals", () => {
  const ops = fc.array(fc.nat({ max: 1999 }), { maxLength: 4000 });
  fc.assert(
    fc.property(fc.array(fc.nat({ max: 50 }), { minLength: 2000, maxLength: 2000 }), ops, check),
    { numRuns: 30 },
  );
  function check(keys: readonly number[], toggled: readonly number[]) {
    const { order, key, sorted } = orderOf(keys);
    const inside = new Set(keys.keys());
    for (const slot of inside) order.add(slot);
    for (const slot of toggled) {
      if (inside.delete(slot)) order.remove(slot);
      else order.add(inside.add(slot) && slot);
    }
    const expected = sorted(inside);
    expect([...order.backwards()].reverse()).toEqual(expected);
    expect(order.first()).toBe(expected[0]);
    for (const from of [0, 25, 50, 51]) {
      const reached = expected.filter((slot) => key(slot) >= from);
      expect([...order.from((slot) => key(slot) >= from)]).toEqual(reached);
      expect(order.first((slot) => key(slot) >= from)).toBe(reached[0]);
    }
  }
});

test("a sorted run of earlier slots takes only a few comparisons per slot", () => {
  let comparisons = 0;
  const order = createSlotOrder((left, right) => {
    comparisons++;
    return left < right;
  });
  const slots = Array.from({ length: 6000 }, (_, slot) => slot);
  for (const slot of slots.slice(3000)) order.add(slot);
  comparisons = 0;
  for (const slot of slots.slice(0, 3000)) order.add(slot);
  expect([...order.toArray()]).toEqual(slots);
  expect(comparisons / 3000).toBeLessThan(4);
});

test("a slot order can be emptied from the front and filled again", () => {
  const keys = Array.from({ length: 3000 }, (_, index) => (index * 7919) % 3000);
  const { order, sorted } = orderOf(keys);
  for (let round = 0; round < 2; round++) {
    for (const slot of keys.keys()) order.add(slot);
    for (const slot of sorted(keys.keys())) {
      expect(order.first()).toBe(slot);
      order.remove(slot);
    }
    expect(order.first()).toBeUndefined();
  }
});

test("removing a slot that was not added changes nothing", () => {
  const { order } = orderOf([1, 2, 3]);
  order.remove(1);
  order.add(2);
  order.remove(0);
  expect([...order.backwards()]).toEqual([2]);
});

test("the id index finds exactly the added ids, even when their hashes collide", () => {
  const id = fc
    .tuple(fc.constantFrom("00000000", "000003ff", "ffffffff", "00000400"), fc.nat({ max: 40 }))
    .map(([head, tail]) => head + String(tail).padStart(24, "0"));
  fc.assert(
    fc.property(fc.array(id, { maxLength: 400 }), (toggled) => {
      const ids: string[] = [];
      const index = createIdIndex((slot) => ids[slot] ?? "");
      const expected = new Map<string, number>();
      for (const id of toggled) {
        if (expected.delete(id)) index.remove(id);
        else {
          expected.set(id, ids.push(id) - 1);
          index.add(id, ids.length - 1);
        }
      }
      for (const id of toggled) expect(index.find(id)).toBe(expected.get(id));
    }),
  );
});

test("the id index grows to thousands of ids", () => {
  const ids = Array.from({ length: 5000 }, (_, index) =>
    index.toString(16).padStart(8, "0").padEnd(32, "0"),
  );
  const index = createIdIndex((slot) => ids[slot] ?? "");
  for (const [slot, id] of ids.entries()) index.add(id, slot);
  expect(ids.every((id, slot) => index.find(id) === slot)).toBe(true);
  expect(index.find("not an id")).toBeUndefined();
});
