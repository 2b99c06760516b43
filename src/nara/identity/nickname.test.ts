import { expect, test } from "vitest";
import { cleanNickname } from "./nickname.ts";

test("ordinary nicknames stay as they are, in any writing system", () => {
  for (const name of [
    "Pipo",
    "la más chica",
    "小さい",
    "علی\u200cرضا",
    "👩‍🚀 of the hill",
    "O'Neil <3 & co",
  ])
    expect(cleanNickname(name)).toBe(name);
});

test("hidden characters, line breaks and spaces at the ends are removed", () => {
  expect(cleanNickname("  a\u202eb\u200bc\n\td \u0000")).toBe("abc d");
  expect(cleanNickname("a   b")).toBe("a b");
  expect(cleanNickname("\u2066\u200c\u2069")).toBe("");
});

test("a long nickname is cut between characters, not inside one", () => {
  expect(cleanNickname("👩‍🚀".repeat(50))).toBe("👩‍🚀".repeat(32));
  expect(cleanNickname("🦊".repeat(50))).toBe("🦊".repeat(32));
  expect(cleanNickname(`${"a".repeat(31)} b`)).toBe("a".repeat(31));
});
