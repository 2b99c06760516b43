import { expect, test } from "vitest";
import { BoundedMap, memoize } from "./bounded-map.ts";

test("a full map evicts the least recently set entry", () => {
  const entries = new BoundedMap<string, number>(2);
  for (const [index, key] of ["alice", "bob", "alice", "carol"].entries()) {
    entries.set(key, index);
  }
  expect([...entries]).toEqual([
    ["alice", 2],
    ["carol", 3],
  ]);
});

test("a memoized result is reused until it is evicted", () => {
  const computed: string[] = [];
  const greet = memoize(2, (greeting: string, name: string) => {
    computed.push(name);
    return `${greeting} ${name}`;
  });
  expect(greet("hi", "alice")).toBe("hi alice");
  for (const name of ["bob", "alice", "carol", "alice", "bob"]) greet("hi", name);
  expect(computed).toEqual(["alice", "bob", "carol", "bob"]);
});

test("results for very long arguments are not cached", () => {
  let calls = 0;
  const lengthOf = memoize(10, (text: string) => {
    calls += 1;
    return text.length;
  });
  const long = '"'.repeat(16_000);
  expect([lengthOf(long), lengthOf(long), calls]).toEqual([16_000, 16_000, 2]);
});

test("a large map stays within its capacity, and keeps nearly that many of its newest entries", () => {
  const entries = new BoundedMap<number, true>(1000);
  for (let key = 1; key <= 5000; key++) expect(entries.set(key, true).size).toBeLessThan(1001);
  expect([entries.has(4000), entries.has(4010), entries.has(5000)]).toEqual([false, true, true]);
});
