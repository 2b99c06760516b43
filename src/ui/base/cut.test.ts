import fc from "fast-check";
import { expect, test } from "vitest";
import { createCut } from "./cut.ts";

test("a list shows its first items and all that it has shown, as long as they exist", () => {
  const states = fc.array(fc.tuple(fc.shuffledSubarray([..."abcdefghij"]), fc.nat(5)));
  fc.assert(
    fc.property(states, (lists) => {
      const cut = createCut<string>(String);
      const wanted: string[] = [];
      for (const [items, count] of lists) {
        wanted.push(...items.slice(0, count));
        expect(cut(items, count)).toEqual(items.filter((item) => wanted.includes(item)));
      }
    }),
    { seed: 1 },
  );
});

test("items displace each other while the list is loading", () => {
  let isLoaded = false;
  const cut = createCut<string>(String, () => isLoaded);
  cut(["a"], 1);
  isLoaded = true;
  expect(cut(["b", "a"], 1)).toEqual(["b"]);
  expect(cut(["c", "b", "a"], 1)).toEqual(["c", "b"]);
});
