import fc from "fast-check";
import { expect, test } from "vitest";
import type { NeighbourView } from "../../app/view/view.ts";
import { sampleNeighbour, sampleView } from "../testing/sample-view.ts";
import { buildLadder, findMoves, listPeopleAt } from "./clout-ladder.ts";
import type { NaraKind } from "./names.ts";
import { countPeople, listPeople } from "./people.ts";

const nowMs = 1e12;
const minuteMs = 60_000;
const me = { name: "ann" };

const neighbour = (name: string, state: "awake" | "regular" | "passer-by"): NeighbourView => ({
  ...sampleNeighbour(0, nowMs),
  name,
  publicKey: name,
  online: state === "awake" ? "ONLINE" : "OFFLINE",
  firstSeenAtMs: nowMs - (state === "regular" ? 20 : 10) * minuteMs,
  lastSeenAtMs: nowMs,
});
const kindOf = (name: string): NaraKind =>
  (({ pim: "resident", gopher: "program" }) as const)[name] ?? "person";

/** Returns Ann's ladder as "name place". Dave and the Go nara are awake, and Pim is a resident. */
function ladderOf(points: Record<string, number>, isAlone = false): readonly string[] {
  const awake = isAlone ? ["gopher"] : ["gopher", "dave"];
  const away = Object.keys(points).filter((name) => ![...awake, me.name].includes(name));
  const neighbours = [
    ...awake.map((name) => neighbour(name, "awake")),
    ...away.map((name) => neighbour(name, name.startsWith("passer") ? "passer-by" : "regular")),
  ];
  const scores = Object.entries(points).map(([name, points]) => ({ name, points }));
  const { people, passersBy, programs } = buildLadder({ me, neighbours }, kindOf, scores);
  return [...people, ...passersBy, ...programs].map(({ name, place }) => `${name} ${place}`);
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

test("a passer-by takes nobody's place, and is listed only if it has clout", () => {
  expect(ladderOf({ "passer-1": 50, "passer-2": -0.3, bob: 7 })).toEqual([
    "bob 1",
    "ann 0",
    "dave 0",
    "passer-1 0",
    "gopher 0",
  ]);
});

test("the ladder has a step for everybody whom the list of neighbours counts", () => {
  const person = fc.record({
    state: fc.constantFrom("awake", "regular", "passer-by"),
    points: fc.integer({ min: -3, max: 30 }),
    friend: fc.constantFrom(undefined, { elsewhere: null }, { elsewhere: "asleep" } as const),
  });
  fc.assert(
    fc.property(fc.array(person, { maxLength: 120 }), (people) => {
      const all = people.map((one, at) => ({ ...one, name: `n${at}` }));
      const view = {
        me,
        neighbours: all.map(({ name, state }) => neighbour(name, state)),
        friends: {
          all: all.flatMap(({ name, friend }) => (friend ? { ...friend, key: name } : [])),
        },
      };
      const livingHere = all.filter(({ state, friend }) =>
        friend ? friend.elsewhere === null : state !== "passer-by",
      );
      const steps = buildLadder(view, kindOf, all).people.map(({ name }) => name);
      expect(steps.toSorted()).toEqual(["ann", ...livingHere.map(({ name }) => name)].sort());
      expect(countPeople(listPeople(view, kindOf))).toBe(steps.length);
    }),
  );
});

test("people move by the places that they have gained or lost, once anybody has had a place", () => {
  const neighbours = ["bob", "eve", "dave"].map((name) => neighbour(name, "regular"));
  const stepsOf = (points: Record<string, number>) => {
    const scores = Object.entries(points).map(([name, points]) => ({ name, points }));
    return buildLadder({ me, neighbours }, kindOf, scores).people;
  };
  const now = stepsOf({ eve: 9, bob: 5, dave: -0.2 });
  const moves = findMoves(stepsOf({ ann: 7, bob: 6 }), now);
  expect(Object.fromEntries(moves)).toEqual({ eve: 2, bob: 0, ann: -2, dave: 0 });
  expect(findMoves(stepsOf({}), now).size).toBe(0);
});

test("whoever may have come since yesterday has not moved", () => {
  const atMs = new Date(2027, 0, 9, 0, 30).getTime();
  const firstSeen = { old: atMs - 1000, new: atMs + 1000, blurred: atMs - 1_800_000, unknown: 0 };
  const sample = sampleView(0, atMs);
  const neighbours = Object.entries(firstSeen).map(([name, firstSeenAtMs]) => ({
    ...sampleNeighbour(2, atMs),
    name,
    online: "ONLINE" as const,
    firstSeenAtMs,
  }));
  const people = listPeopleAt({ ...sample, neighbours }, () => "person", { atMs, scores: [] });
  expect(people.map(({ name }) => name)).toEqual(["old"]);
});
