import { expect, test } from "vitest";
import { isFarAway, isGoodbyeOfStranger, namedOnHill, withNaras, withNarasFirst } from "./cast.ts";
import type { News } from "./scenes.ts";

const places = (cast: ReturnType<typeof withNaras>) =>
  Object.fromEntries(cast.map(({ name, place }) => [name, place]));

test("naras keep their places while others come and go", () => {
  const two = withNaras([], ["fox", "owl"], 3);
  expect(places(two)).toEqual({ fox: 0, owl: 1 });
  const without = two.filter(({ name }) => name !== "fox");
  expect(places(withNaras(without, ["bear", "owl"], 3))).toEqual({ bear: 0, owl: 1 });
});

test("on a full hill, the nara that took part in no scene for the longest time makes room", () => {
  const full = withNaras(withNaras([], ["fox", "owl", "bear"], 3), ["fox"], 3);
  expect(places(withNaras(full, ["cat"], 3))).toEqual({ fox: 0, bear: 2, cat: 1 });
});

test("after the window became narrower, everybody stands on a place that exists", () => {
  const wide = withNaras([], ["fox", "owl", "bear", "cat"], 4);
  expect(places(withNaras(wide, ["cat"], 2))).toEqual({ owl: 1, cat: 0 });
});

test("news is far away if it is between strangers and the hill is full", () => {
  const cast = withNaras([], ["fox", "owl"], 2);
  const wave = {
    type: "wave",
    id: "",
    atMs: 0,
    actor: "bear",
    target: "cat",
    isMine: false,
  } as const;
  const isFar = (change: Partial<Pick<News, "actor" | "target" | "isMine">>, places = 2): boolean =>
    isFarAway({ ...wave, ...change }, cast, places, (name) => name === "friend");
  expect(isFar({})).toBe(true);
  expect(isFar({}, 3)).toBe(false);
  expect(isFar({ target: "owl" })).toBe(false);
  expect(isFar({ actor: "friend" })).toBe(false);
  expect(isFar({ target: "me", isMine: true })).toBe(false);
});

test("those who act change places with those in the first places, unless they are too many", () => {
  const cast = withNaras([], ["a", "b", "c", "d"], 4);
  const placesAfter = (...names: string[]) =>
    withNarasFirst(cast, names, 2).map(({ place }) => place);
  expect(placesAfter("a", "d")).toEqual([0, 3, 2, 1]);
  expect(placesAfter("c", "d")).toEqual([2, 3, 0, 1]);
  expect(placesAfter("b", "c", "d")).toEqual([0, 1, 2, 3]);
});

test("only a nara on the hill says goodbye in a scene", () => {
  const isLeftOut = (type: "goodbye" | "arrival", actor: string): boolean =>
    isGoodbyeOfStranger({ type, actor, id: "", atMs: 0, isMine: false }, (one) => one === "fox");
  expect(isLeftOut("goodbye", "owl")).toBe(true);
  expect(isLeftOut("goodbye", "fox")).toBe(false);
  expect(isLeftOut("arrival", "owl")).toBe(false);
});

test("one or two naras in the sentence show their names", () => {
  const hill = ["a", "b", "c", "d"];
  const toMe = (...actors: string[]) => actors.map((actor) => ({ actor, target: "me" }));
  expect(namedOnHill(hill, toMe("a", "b"))).toEqual(["a", "b"]);
  expect(namedOnHill(hill, toMe("a", "b", "c"))).toEqual([]);
});
