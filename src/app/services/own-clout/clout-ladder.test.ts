import { expect, test } from "vitest";
import { cloutLadder, cloutOrder } from "./clout-ladder.ts";

/** Returns Ann's ladder as "name place". Dave and the Go nara are online, and Pim is a resident. */
function ladderOf(points: Record<string, number>, isAlone = false): readonly string[] {
  const order = cloutOrder({
    me: { name: "ann", points: points.ann ?? 0 },
    online: isAlone ? ["gopher"] : ["gopher", "dave"],
    isProgram: (name) => name === "pim" || name === "gopher",
    scores: new Map(Object.entries(points)),
  });
  return cloutLadder(order, "ann").steps.map(({ name, place }) => `${name} ${place}`);
}

test("residents and Go naras follow the people, and do not count towards their places", () => {
  const ladder = ladderOf({ pim: 200, gopher: 90, bob: 7, ann: 5 });
  expect(ladder).toEqual(["bob 1", "ann 2", "dave 0", "pim 0", "gopher 0"]);
});

test("a person who is alone or last has no place", () => {
  expect(ladderOf({ ann: 5, pim: 1 }, true)).toEqual(["ann 0", "pim 0", "gopher 0"]);
  expect(ladderOf({ ann: 0.8, bob: 7 }, true)).toEqual(["bob 1", "ann 0", "gopher 0"]);
});

test("people whose points are equal after rounding share a place", () => {
  expect(ladderOf({ ann: 5.01, bob: 4.99, eve: 1 }).slice(0, 3)).toEqual([
    "ann 1",
    "bob 1",
    "eve 3",
  ]);
});

test("a visitor who has left without clout is not listed", () => {
  expect(ladderOf({ carol: -0.3 })).toEqual(["ann 0", "dave 0", "gopher 0"]);
});

test("of many people who are away, only the leading five are listed, but all count", () => {
  const away = Object.fromEntries(Array.from({ length: 80 }, (_, n) => [`away-${n}`, 100 - n]));
  const ladder = ladderOf({ ...away, ann: 5, pim: 1 });
  expect(ladder.slice(4)).toEqual(["away-4 5", "ann 81", "dave 0", "pim 0", "gopher 0"]);
});
