import { expect, test } from "vitest";
import { createRecentLines } from "./recent-lines.ts";

test("each line is said once in half an hour, whichever list it comes from", () => {
  let nowMs = 7;
  const { take } = createRecentLines(() => nowMs);
  const lines = ["hello", "howdy"];
  expect([take(lines), take(lines)].sort()).toEqual(lines);
  nowMs += 29 * 60_000;
  expect([take(lines), take(["howdy"])]).toEqual([undefined, undefined]);
  nowMs += 60_000;
  expect(take(["howdy"])).toBe("howdy");
});
