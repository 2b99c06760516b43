import { expect, test } from "vitest";
import { createMood, moodName } from "./mood.ts";

test("attention makes a nara happy, and the mood goes back within some minutes", () => {
  const mood = createMood();
  for (let touch = 0; touch < 20; touch++) mood.change(0.2, 1000);
  expect(mood.at(1000)).toBe(1);
  expect(moodName(mood.at(1000))).toBe("happy");
  expect(mood.at(181_000)).toBeCloseTo(0.5);
  expect(moodName(mood.at(600_000))).toBe("even");
});
