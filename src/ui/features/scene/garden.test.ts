import { expect, test } from "vitest";
import { openBrowser, openForbiddingBrowser } from "../../testing/memory-page-values.ts";
import { dayOf, visitGarden } from "./garden.ts";

test("the plant grows one step on each new day, however long the person was away", () => {
  const page = openBrowser();
  const stages = [10, 10, 11, 10, 11, 40, 41, 42].map((day) => visitGarden(page, "id", day)?.stage);
  expect(stages.join(" ")).toBe("seed seed sprout sprout sprout leaves flower sprout");
});

test("the last three flowers stay, and all are different", () => {
  const page = openBrowser();
  const gardens = Array.from({ length: 13 }, (_, day) => visitGarden(page, "id", day));
  expect(gardens[2]?.flowers).toEqual([]);
  expect(gardens[3]).toMatchObject({ stage: "flower", flowers: [expect.any(String)] });
  expect(new Set(gardens[12]?.flowers).size).toBe(3);
});

test("another nara begins with a seed", () => {
  const page = openBrowser();
  visitGarden(page, "fox", 1);
  expect(visitGarden(page, "owl", 2)?.stage).toBe("seed");
});

test("a browser that stores nothing gets no promise for tomorrow", () => {
  expect(visitGarden(openForbiddingBrowser(), "id", 1)).toBeUndefined();
});

test("a new day begins at midnight of the person's clock", () => {
  const at = (hour: number): number => dayOf(new Date(2026, 5, 1, hour).getTime());
  expect([at(23) - at(0), at(24) - at(0)]).toEqual([0, 1]);
});
