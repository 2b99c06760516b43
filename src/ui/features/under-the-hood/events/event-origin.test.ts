import { expect, test } from "vitest";
import { event as eventTexts } from "../../../../locales/en/under-the-hood.ts";
import type { EventView } from "../../../../nara/view/view.ts";
import { sampleEntry } from "../../../testing/sample-view.ts";
import { arrivalText, proofText } from "./event-origin.ts";

const event = (parts: Partial<EventView>): EventView => ({
  ...sampleEntry(0, "bob", 1e12),
  ...{ signed: true, author: "bob", vouchers: [], arrival: undefined, effects: [], source: "{}" },
  ...parts,
});

test("an event says who stands behind it", () => {
  expect(proofText(eventTexts, event({}))).toBe("Signed by bob and verified.");
  expect(proofText(eventTexts, event({ author: "" }))).toMatch(/Signed by several naras/);
  const hearsay = event({ signed: false, author: "", vouchers: ["ann", "eve"] });
  expect(proofText(eventTexts, hearsay)).toBe("Unsigned, relayed by ann and eve.");
});

test("an event says how it came", () => {
  expect(arrivalText(eventTexts, { path: "zine", from: "ann" })).toBe(
    "Received in a zine from ann.",
  );
  expect(arrivalText(eventTexts, { path: "own" })).toBe("Created by your nara.");
  expect(arrivalText(eventTexts, undefined)).toMatch(/Source unknown/);
});
