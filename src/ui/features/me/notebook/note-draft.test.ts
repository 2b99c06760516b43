import { expect, test } from "vitest";
import { updatedDraft } from "./note-draft.ts";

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
