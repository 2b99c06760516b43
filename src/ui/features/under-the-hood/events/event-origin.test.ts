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
  expect(proofText(eventTexts, event({}))).toBe(
    "It really comes from bob: your nara has checked that.",
  );
  expect(proofText(eventTexts, event({ author: "" }))).toMatch(/Several naras agree on it/);
  const hearsay = event({ signed: false, author: "", vouchers: ["ann", "eve"] });
  expect(proofText(eventTexts, hearsay)).toBe("It is only a rumour, told by ann and eve.");
});

test("an event says how it came", () => {
  expect(arrivalText(eventTexts, { path: "zine", from: "ann" })).toBe(
    "It was in the news that ann brought.",
  );
  expect(arrivalText(eventTexts, { path: "own" })).toBe("Your nara said it itself.");
  expect(arrivalText(eventTexts, undefined)).toMatch(/forgotten/);
});
