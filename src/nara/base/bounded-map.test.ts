import { expect, test } from "vitest";
import { rememberResults, setNewest } from "./bounded-map.ts";

test("a full map forgets the entry that was set longest ago", () => {
  const entries = new Map<string, number>();
  for (const [index, key] of ["alice", "bob", "alice", "carol"].entries()) {
    setNewest(entries, key, index, 2);
  }
  expect([...entries]).toEqual([
    ["alice", 2],
    ["carol", 3],
  ]);
});

test("a result is computed once, until newer ones have taken its place", () => {
  const computed: string[] = [];
  const greet = rememberResults(2, (greeting: string, name: string) => {
    computed.push(name);
    return `${greeting} ${name}`;
  });
  expect(greet("hi", "alice")).toBe("hi alice");
  for (const name of ["bob", "alice", "carol", "alice", "bob"]) greet("hi", name);
  expect(computed).toEqual(["alice", "bob", "carol", "bob"]);
});

test("results for very long arguments are not remembered", () => {
  let calls = 0;
  const lengthOf = rememberResults(10, (text: string) => {
    calls += 1;
    return text.length;
  });
  const long = '"'.repeat(16_000);
  expect([lengthOf(long), lengthOf(long), calls]).toEqual([16_000, 16_000, 2]);
});
