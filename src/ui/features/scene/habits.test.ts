import { expect, test } from "vitest";
import { createSpirits, moodOf } from "./habits.ts";

test("a teased nara sulks for a while, unless the user pats it", () => {
  const spirits = createSpirits();
  spirits.change(-0.5, 0);
  expect(moodOf(spirits.at(8_000))).toBe("sulking");
  expect(moodOf(spirits.at(30_000))).toBe("awake");
  spirits.change(0.3, 8_000);
  expect(moodOf(spirits.at(8_000))).toBe("awake");
});
