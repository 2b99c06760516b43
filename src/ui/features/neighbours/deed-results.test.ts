import { expect, test } from "vitest";
import { deedResults as texts } from "../../../locales/en/neighbours.ts";
import { jokes as jokeTexts } from "../../../locales/en/scene.ts";
import { jokeKeyOfIndex } from "../../../worker/protocol.ts";
import { teaseResult } from "./deed-results.ts";

test("a tease says how it travelled", () => {
  const teased = { words: "hey, fox", isKept: true };
  expect(teaseResult(texts, jokeTexts, { ...teased, way: "direct" }, "fox")).toBe(
    "“hey, fox”, you whisper to fox.",
  );
  expect(teaseResult(texts, jokeTexts, { ...teased, way: "direct", isKept: false }, "fox")).toBe(
    "“hey, fox”, you whisper to fox. In one ear and out the other.",
  );
  expect(teaseResult(texts, jokeTexts, { ...teased, way: "plaza" }, "fox")).toBe(
    "“hey, fox”, you call out to fox.",
  );
  expect(teaseResult(texts, jokeTexts, { ...teased, way: "zine" }, "fox")).toMatch(
    /neighbours will pass it on/,
  );
});

test("a plain tease is told with its joke", () => {
  const teased = { words: jokeKeyOfIndex(0), isKept: true, way: "direct" } as const;
  expect(teaseResult(texts, jokeTexts, teased, "fox")).toContain(jokeTexts.plain[0]);
});
