import { expect, test } from "vitest";
import { dayOf } from "../../context/time.ts";
import { gardenOf } from "./garden.ts";

test("the plant flowers every third step, and the garden shows the last three flowers", () => {
  const stages = [0, 1, 2, 3, 4].map((steps) => gardenOf("id", steps).stage);
  expect(stages.join(" ")).toBe("seed sprout leaves flower sprout");
  expect(gardenOf("id", 2).flowers).toEqual([]);
  expect(new Set(gardenOf("id", 12).flowers).size).toBe(3);
});

test("a new day begins at local midnight", () => {
  const at = (hour: number): number => dayOf(new Date(2026, 5, 1, hour).getTime());
  expect([at(23) - at(0), at(24) - at(0)]).toEqual([0, 1]);
});
