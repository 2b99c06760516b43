import { expect, test } from "vitest";
import { createBoundedSet } from "./bounded-set.ts";

test("it remembers at least half as many members as its bound allows, and never more", () => {
  const set = createBoundedSet(10);
  for (let n = 0; n < 1000; n++) {
    set.add(String(n));
    expect(set.has(String(n - 10))).toBe(false);
    for (let back = 0; back < 5 && back <= n; back++) expect(set.has(String(n - back))).toBe(true);
  }
  expect(set.has("0")).toBe(false);
});
