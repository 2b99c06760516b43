import { expect, test } from "vitest";
import { sampleNeighbour } from "../../testing/sample-view.ts";
import { barriosOf, findNeighbours, type NeighbourFilter } from "./find-neighbours.ts";

const neighbour = (name: string, barrio: string, ageDays: number) => ({
  ...sampleNeighbour(0, 1e12),
  ...{ name, nickname: name === "owl" ? "Pipo" : "", barrio: { name: barrio, emoji: "🌊" } },
  firstSeenAtMs: ageDays === 0 ? 0 : 1e12 - ageDays * 86_400_000,
});
const street = [
  neighbour("fox", "ocean", 1),
  neighbour("owl", "pizza", 9),
  neighbour("bear", "ocean", 0),
];
const found = (filter: Partial<NeighbourFilter>) =>
  findNeighbours(street, { text: "", barrio: "", order: "name", ...filter }).map(
    ({ name }) => name,
  );

test("neighbours are found by name, nickname and barrio", () => {
  expect(found({})).toEqual(["bear", "fox", "owl"]);
  expect(found({ text: " OW" })).toEqual(["owl"]);
  expect(found({ text: "pipo" })).toEqual(["owl"]);
  expect(found({ barrio: "ocean" })).toEqual(["bear", "fox"]);
  expect(barriosOf(street).map(({ name }) => name)).toEqual(["ocean", "pizza"]);
});

test("a neighbour of unknown age is neither the oldest nor the newest", () => {
  expect(found({ order: "oldest" })).toEqual(["owl", "fox", "bear"]);
  expect(found({ order: "newest" })).toEqual(["fox", "owl", "bear"]);
});
