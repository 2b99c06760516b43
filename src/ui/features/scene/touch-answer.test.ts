import { expect, test } from "vitest";
import { touch as touchTexts } from "../../../locales/en/scene.ts";
import { touchAnswer } from "./touch-answer.ts";

test("a nara reacts to each of eight pats in another way, and then begins again", () => {
  const character = { agreeableness: 10, sociability: 90, chill: 50 };
  const reactions = Array.from({ length: 9 }, (_, count) =>
    touchAnswer(touchTexts, character, "pat", count),
  );
  expect(new Set(reactions).size).toBe(8);
  expect(reactions[8]).toBe(reactions[0]);
});
