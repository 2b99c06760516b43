import { expect, test } from "vitest";
import { charactersOf, cleanText, cutText, excessCharacters, hasWords } from "./written-text.ts";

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

test("controls, direction overrides, hidden tags and piles of marks are removed", () => {
  expect(cleanText(" a\u0000\u202e\u2067\ud800b\u{e0067}\r\nc ")).toBe("ab\nc");
  expect(cleanText(`a${"\u0301".repeat(500)}`)).toHaveLength(13);
});

test("a text is counted and cut by whole characters, also at the limit of bytes", () => {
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
