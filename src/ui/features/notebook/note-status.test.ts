import { expect, test } from "vitest";
import { notebook as texts } from "../../../locales/en/views/settings.ts";
import { excessBytes, noteSafety } from "./note-status.ts";

const stashed = (count: number, savedAtMs = 1) => ({
  savedAtMs,
  isSearching: false,
  confidants: ["bob", "carol", "dave"].slice(0, count),
  wanted: 3,
});
const searching = { ...stashed(0, 0), isSearching: true };
const usual = { isOffline: false, isOnDevice: true };

test("the status says how many confidants store the note", () => {
  expect(noteSafety(texts, searching, usual)).toContain("Asking the neighbours");
  expect(noteSafety(texts, stashed(0, 0), usual)).toContain("No saved note");
  expect(noteSafety(texts, stashed(0), usual)).toContain("Saved on this device");
  expect(noteSafety(texts, stashed(1), usual)).toBe(
    "1 of 3 copies stored. Looking for more neighbours…",
  );
  expect(noteSafety(texts, stashed(2), usual)).toContain("2 of 3 copies stored");
  expect(noteSafety(texts, stashed(3), usual)).toContain("Your note is safe");
});

test("without a connection, the status says offline instead of searching", () => {
  expect(noteSafety(texts, searching, { ...usual, isOffline: true })).toContain("offline");
});

test("the notes stored for other naras are counted", () => {
  expect(texts.storedForOthers(1)).toContain("looking after a note");
  expect(texts.storedForOthers(4)).toContain("looking after 4 notes");
});

test("the size of a note is counted in UTF-8 bytes", () => {
  expect(excessBytes("abc", 3)).toBe(0);
  expect(excessBytes("ünü", 3)).toBe(2);
});

test("the status warns if neither the device nor a confidant stores the note", () => {
  expect(noteSafety(texts, stashed(0), { ...usual, isOnDevice: false })).toContain(
    "you'll lose it",
  );
});
