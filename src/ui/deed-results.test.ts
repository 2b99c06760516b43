import { expect, test } from "vitest";
import { teaseResult } from "./deed-results.ts";
import { deedResultsTexts as texts } from "./texts/en/deed-results.ts";

test("a tease says how it travelled", () => {
  const teased = { words: "hey, fox", isKept: true };
  expect(teaseResult(texts, { ...teased, way: "direct" }, "fox")).toBe(
    "“hey, fox”, you whisper to fox.",
  );
  expect(teaseResult(texts, { ...teased, way: "direct", isKept: false }, "fox")).toBe(
    "“hey, fox”, you whisper to fox. It will not remember this.",
  );
  expect(teaseResult(texts, { ...teased, way: "plaza" }, "fox")).toBe(
    "“hey, fox”, you call to fox.",
  );
  expect(teaseResult(texts, { ...teased, way: "zine" }, "fox")).toMatch(/from your neighbours/);
});
