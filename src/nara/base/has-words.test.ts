import { expect, test } from "vitest";
import { hasWords } from "./has-words.ts";

test("words are found in any order and case, with or without accents", () => {
  expect(hasWords("A snail in the Café", "cafe  SNAIL ")).toBe(true);
  expect(hasWords("cafe", "café")).toBe(true);
  expect(hasWords("azure-fox-094", "azure fox")).toBe(true);
  expect(hasWords("azure-fox-094", "azure owl")).toBe(false);
  expect(hasWords("azure-fox-094", "")).toBe(true);
});
