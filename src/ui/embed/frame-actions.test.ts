import { expect, test } from "vitest";
import { plain } from "../../locales/phrase.ts";
import { wordsOf } from "./frame-actions.ts";

test("the last action of an embedded nara is described in each language", () => {
  const tease = {
    action: "tease",
    reason: "random",
    target: "bob",
    quipIndex: 3,
    atMs: 0,
  } as const;
  expect(wordsOf(tease, "en", "my friend").toString()).toBe("the snail beat you. it was asleep");
  expect(wordsOf(tease, "es", "my friend").toString()).toBe("el caracol te ganó. iba dormido");
  expect(
    wordsOf({ ...tease, reason: "comeback", target: "" }, "en", "my friend").toString(),
  ).toContain("my friend");
  expect(wordsOf({ action: "hey-there", atMs: 0 }, "en", "my friend").toString()).toBe("hey there");
  expect(wordsOf({ action: "chau", atMs: 0 }, "es", "my friend").toString()).toBe("chau");
});

test("an embed's speech bubble calls a resident by its character's name", () => {
  const tease = {
    action: "tease",
    reason: "comeback",
    target: "nara-star-123",
    quipIndex: 3,
    atMs: 0,
  } as const;
  expect(plain(wordsOf(tease, "en", "")).parts[1]).toBe("Nara Star");
  expect(plain(wordsOf({ ...tease, targetCharacter: "lumi" }, "en", "")).parts[1]).toBe("Lumi");
});
