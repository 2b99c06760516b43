import fc from "fast-check";
import { expect, onTestFinished, test, vi } from "vitest";
import {
  charactersOf,
  cleanNickname,
  cleanText,
  cutText,
  excessCharacters,
  hasWords,
  validateNickname,
} from "./written-text.ts";

test("words are found in any order and case, with or without accents", () => {
  expect(hasWords("A snail in the Café", "cafe  SNAIL ")).toBe(true);
  expect(hasWords("cafe", "café")).toBe(true);
  expect(hasWords("azure-fox-094", "azure fox")).toBe(true);
  expect(hasWords("azure-fox-094", "azure owl")).toBe(false);
  expect(hasWords("azure-fox-094", "")).toBe(true);
});

const scotland = "🏴\u{e0067}\u{e0062}\u{e0073}\u{e0063}\u{e0074}\u{e007f}";

test.each(["می\u200cروم", "ශ්\u200dරී", "葛\u{e0100}", "❤️", scotland, "שלום!\u200f", "a\n\tb"])(
  "%j keeps its spelling",
  (text) => expect(cleanText(text)).toBe(text),
);

test("control characters, bidi overrides, hidden tags and excess combining marks are removed", () => {
  expect(cleanText(" a\u0000\u202e\u2067\ud800b\u{e0067}\r\nc ")).toBe("ab\nc");
  expect(cleanText(`a${"\u0301".repeat(500)}`)).toHaveLength(13);
});

test("text is counted and truncated by graphemes, even at the byte limit", () => {
  const text = `e\u0301${scotland}🇨🇱`;
  expect(charactersOf(text)).toHaveLength(3);
  expect(cutText(text, { characters: 2, bytes: 99 })).toBe(`e\u0301${scotland}`);
  for (let bytes = 3; bytes < 31; bytes++) {
    expect(cutText(text, { characters: 9, bytes })).toBe("e\u0301");
    expect(excessCharacters(text, { characters: 9, bytes })).toBe(2);
  }
});

test.each([
  ["علی\u200cرضا", "علیرضا"],
  ["مُحَمَّد", "محمد"],
  ["ΟΔΥΣΣΕΑΣ", "οδυσ"],
  ["Işık", "ISIK"],
  ["ﾅﾗ", "ナラ"],
])("a search finds %j by %j", (text, words) => expect(hasWords(text, words)).toBe(true));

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

test("a long nickname is truncated at a grapheme boundary", () => {
  expect(cleanNickname("👩‍🚀".repeat(50))).toBe("👩‍🚀".repeat(32));
  expect(cleanNickname("🦊".repeat(50))).toBe("🦊".repeat(32));
  expect(cleanNickname(`${"a".repeat(31)} b`)).toBe("a".repeat(31));
});

test.each(["🇪🇸", "👨‍👩‍👧", "👍🏽", scotland, "क्षि", "\r\n", `e${"\u0301".repeat(300)}`])(
  "a long text is split at the same boundaries as by Intl.Segmenter (%#)",
  (character) => {
    for (let offset = 112; offset <= 128; offset++) {
      const text = `${"a".repeat(offset)}${character.repeat(40)}z`;
      const segments = Array.from(new Intl.Segmenter().segment(text), ({ segment }) => segment);
      expect(charactersOf(text)).toEqual(segments);
    }
  },
);

test("the segmenter, whose cost can be quadratic, never gets a long text", () => {
  const segment = vi.spyOn(Intl.Segmenter.prototype, "segment");
  onTestFinished(() => segment.mockRestore());
  expect(excessCharacters("a".repeat(4000), { characters: 1000, bytes: 8000 })).toBe(3000);
  expect(Math.max(...segment.mock.calls.map(([text]) => text.length))).toBeLessThan(200);
});

test("a nickname that would be dropped or truncated is refused, and one within the limit is not", () => {
  const [visible, invisible] = [
    ["a", "語", "👩‍🚀"],
    ["\u200b", "\u202e", "\0"],
  ];
  const parts = fc.array(fc.constantFrom(...visible, ...invisible, " "), {
    maxLength: 90,
    size: "max",
  });
  const countVisible = (all: readonly string[]) =>
    all.filter((part) => visible.includes(part)).length;
  fc.assert(
    fc.property(parts, (typed) => {
      const [text, count] = [typed.join(""), countVisible(typed)];
      const isCut = countVisible(charactersOf(cleanNickname(text))) < count;
      const isDropped = text !== "" && count === 0;
      if (isDropped || isCut || typed.length <= 32)
        expect(validateNickname(text)).toBe(isDropped ? "blank" : isCut ? "long" : undefined);
    }),
    { seed: 1, numRuns: 300, examples: [[[]], [[" ", "\u200b"]]] },
  );
});
