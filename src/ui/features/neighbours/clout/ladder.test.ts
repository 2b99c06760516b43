import { expect, test } from "vitest";
import { common } from "../../../../locales/en/common.ts";
import { clout as cloutTexts } from "../../../../locales/en/neighbours.ts";
import { withSign } from "../../../../locales/formats.ts";
import type { CloutView } from "../../../../nara/view/view.ts";
import {
  fansOf,
  ignoredTeasesText,
  medalFor,
  movesOf,
  ownPlaceText,
  placesFor,
  pointsFor,
  shownSteps,
  sourceText,
  whenText,
} from "./ladder.ts";

const step = (name: string, points: number, byNeighbours: number) => ({
  ...{ name, points, byNeighbours, pointsBefore: 0, changes: [], opinions: [] },
});

const cloutOf = (view: Partial<CloutView>): CloutView => ({
  ...{ steps: [], opinionsOfMe: [], isRoughGuess: false },
  ...view,
});

test("my nara and its neighbours can disagree about its place", () => {
  const steps = [step("ann", 5, 1), step("bob", 3, 4), step("carol", 1, 2)];
  expect([...placesFor(steps, pointsFor("neighbours")).keys()]).toEqual(["bob", "carol", "ann"]);
  const clout = cloutOf({ steps, opinionsOfMe: [{ name: "bob", points: 1, isGuess: true }] });
  expect(ownPlaceText(cloutTexts, clout, "ann", "mine")).toBe("Your nara puts itself 1st of 3.");
  expect(ownPlaceText(cloutTexts, clout, "ann", "neighbours")).toMatch(/3rd of 3/);
});

test("after a rough guess, my nara has no place in the opinion of others", () => {
  const clout = cloutOf({
    steps: [step("ann", 1, 0), step("bob", 0, 2)],
    opinionsOfMe: [{ name: "bob", points: 0, isGuess: true }],
    isRoughGuess: true,
  });
  expect(ownPlaceText(cloutTexts, clout, "ann", "neighbours")).toBe(cloutTexts.roughGuess);
  expect(shownSteps(clout, "ann", "neighbours")).toMatchObject([{ name: "bob" }]);
  expect(shownSteps(clout, "ann", "mine")).toEqual(clout.steps);
  expect(ownPlaceText(cloutTexts, clout, "ann", "mine")).toBe("Your nara puts itself 1st of 2.");
});

test("the page says how many neighbours have answered", () => {
  const opinionsWith = (answers: number) =>
    ["bob", "cy", "di"].map((name, at) => ({ name, points: 1, isGuess: at >= answers }));
  const views = [0, 1, 3].map((answers) =>
    cloutOf({ steps: [step("ann", 0, 1)], opinionsOfMe: opinionsWith(answers) }),
  );
  expect(views.map((view) => sourceText(cloutTexts, view))).toEqual([
    cloutTexts.estimated,
    "One neighbour has told your nara what they think. It guesses what 2 more would say.",
    "3 neighbours have told your nara what they think.",
  ]);
  expect(
    views.map((view) => ownPlaceText(cloutTexts, view, "ann", "neighbours").includes("probably")),
  ).toEqual([true, true, false]);
});

test("without clout there are no places", () => {
  const opinionsOfMe = [{ name: "bob", points: 0, isGuess: true }];
  const clout = cloutOf({ steps: [step("ann", 0, 0), step("bob", 0.01, 2)], opinionsOfMe });
  expect(ownPlaceText(cloutTexts, clout, "ann", "mine")).toBe("Nobody has clout yet.");
  expect(ownPlaceText(cloutTexts, clout, "ann", "neighbours")).toBe(cloutTexts.noOpinion.guessed);
});

test("a nara without clout is not first because another one has lost some", () => {
  const clout = cloutOf({ steps: [step("ann", 0, 0), step("bob", -0.4, 0)], opinionsOfMe: [] });
  expect(ownPlaceText(cloutTexts, clout, "ann", "mine")).toBe(
    "Your nara has no opinion of itself yet.",
  );
});

test("places and points are written as people write them", () => {
  expect([1, 2, 3, 4, 11, 12, 21, 111].map(common.ordinal)).toEqual([
    ...["1st", "2nd", "3rd", "4th", "11th", "12th", "21st", "111th"],
  ]);
  expect([2.14, -0.31, 0.01, -0.01].map(withSign)).toEqual(["+2.1", "−0.3", "0", "0"]);
  expect([2, -1].map(cloutTexts.moved)).toEqual([
    "up 2 places in the last hour",
    "down 1 place in the last hour",
  ]);
});

test("points that look the same share a place", () => {
  const steps = [step("ann", 2.01, 0), step("bob", 1.99, 0), step("cy", 0, 0), step("di", 0.01, 0)];
  const places = placesFor(steps, pointsFor("mine"));
  expect(Object.fromEntries(places)).toEqual({ ann: 1, bob: 1, cy: 3, di: 3 });
});

test("a nara only moves if it had clout, and its own points have changed", () => {
  const from = (pointsBefore: number, name: string, points: number) => ({
    ...step(name, points, 0),
    pointsBefore,
  });
  const moves = movesOf([
    from(0, "new", 9),
    from(1, "up", 5),
    from(2, "same", 2),
    from(3, "down", 1),
  ]);
  expect(Object.fromEntries(moves)).toEqual({ up: 1, down: -3 });
});

test("only the first three wear medals, and only if they have won clout", () => {
  expect([1, 2, 3, 4].map((place) => medalFor(place, 2))).toEqual(["🥇", "🥈", "🥉", ""]);
  expect([0.01, -1].map((points) => medalFor(1, points))).toEqual(["", ""]);
});

test("reports of witnesses are not told as the number of times that something happened", () => {
  const told = (times: number, isReport: boolean) =>
    whenText(cloutTexts, { times, isReport }, "just now");
  expect(told(4, true)).toBe("– 4 reports like this, the latest just now.");
  expect(told(4, false)).toBe("4 times, last just now.");
  expect(told(1, true)).toBe("just now.");
});

test("a shared place is said to be shared", () => {
  const clout = cloutOf({ steps: [step("ann", 2, 0), step("bob", 2.01, 0)], opinionsOfMe: [] });
  expect(ownPlaceText(cloutTexts, clout, "ann", "mine")).toBe(
    "Your nara puts itself 1st of 2. It shares this place.",
  );
});

test("nobody likes my nara most or least if another one likes it as much", () => {
  const namesFor = (...all: readonly number[]) =>
    fansOf(all.map((points, at) => ({ name: `${at}`, points, isGuess: false }))).map(
      ({ name, label }) => `${name} ${label}`,
    );
  expect(namesFor(3, 2, 1)).toEqual(["0 likesMost", "2 likesLeast"]);
  expect(namesFor(3, 0.01, 0)).toEqual(["0 likesMost"]);
  expect(namesFor(1, 1)).toEqual([]);
  expect(namesFor(1)).toEqual([]);
});

test("the page says which teases a calm nara ignores", () => {
  const textFor = (chill: number) =>
    ignoredTeasesText(cloutTexts, { agreeableness: 50, sociability: 50, chill });
  expect([70, 71, 86].map(textFor)).toEqual([
    "",
    cloutTexts.ignoresUsualTeases,
    cloutTexts.ignoresMostTeases,
  ]);
});
