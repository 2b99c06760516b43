import { expect, test } from "vitest";
import { wordsOf } from "./action-words.ts";

test("what an embedded nara did is put into words in each language", () => {
  const tease = { action: "tease", reason: "random", target: "bob", atMs: 0 } as const;
  expect(wordsOf(tease, "en")).toBe("somebody had to say something");
  expect(wordsOf(tease, "es")).toBe("alguien tenía que decir algo");
  expect(wordsOf({ action: "hey-there", atMs: 0 }, "en")).toBe("hey there");
  expect(wordsOf({ action: "chau", atMs: 0 }, "es")).toBe("chau");
});
