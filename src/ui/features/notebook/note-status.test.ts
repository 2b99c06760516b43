import { expect, test } from "vitest";
import { notebook as texts } from "../../../locales/en/me.ts";
import { excessBytes, noteSafety, updatedDraft } from "./note-status.ts";

const friends = (count: number) =>
  Array.from({ length: count }, (_, at) => ({ name: `friend-${at}`, keptAtMs: 1 }));
const kept = (count: number, savedAtMs = 1) => ({
  savedAtMs,
  search: "found" as const,
  confidants: friends(count),
  wanted: 3,
});

test("the text says how safe a note is", () => {
  expect(noteSafety(texts, { ...kept(0, 0), search: "searching" }, false)).toContain(
    "Asking your friends",
  );
  expect(noteSafety(texts, { ...kept(0, 0), search: "nothing" }, false)).toContain(
    "No friend keeps a note",
  );
  expect(noteSafety(texts, kept(0), false)).toContain("or the note will be lost");
  expect(noteSafety(texts, kept(1), false)).toBe(
    "1 of 3 friends keeps your note. Looking for more.",
  );
  expect(noteSafety(texts, kept(2), false)).toContain("2 of 3 friends keep your note");
  expect(noteSafety(texts, kept(3), false)).toContain("Your note is safe");
});

test("without a connection, nobody is asked for the note", () => {
  expect(noteSafety(texts, { ...kept(0, 0), search: "searching" }, true)).toContain(
    "No connection",
  );
});

test("notes of others are counted", () => {
  expect(texts.keptForOthers(0)).toBe("");
  expect(texts.keptForOthers(1)).toContain("keeps a note");
  expect(texts.keptForOthers(4)).toContain("keeps 4 notes");
});

test("the size of a note is counted in UTF-8 bytes", () => {
  expect(excessBytes("abc", 3)).toBe(0);
  expect(excessBytes("ünü", 3)).toBe(2);
});

test("without a connection, the note is not called safe", () => {
  expect(noteSafety(texts, kept(3), true)).toContain("cannot reach");
});

const draft = { text: "milk", basedOn: "" };

test("a note that arrives while the person types is put above the draft, once", () => {
  const both = updatedDraft(draft, "water the fern", "");
  expect(both?.text).toBe("water the fern\n\nmilk");
  expect(updatedDraft(both, "water the fern", "")).toEqual(both);
});

test("the draft ends when it is saved", () => {
  expect(updatedDraft(draft, "milk", "milk")).toBeUndefined();
});

test("typing during a save does not repeat the saved text", () => {
  expect(updatedDraft(draft, "mil", "mil")).toEqual({ text: "milk", basedOn: "mil" });
});
