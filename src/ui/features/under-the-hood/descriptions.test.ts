import { expect, test } from "vitest";
import { event as eventTexts, recovery as texts } from "../../../locales/en/under-the-hood.ts";
import type { EventView } from "../../../nara/view/view.ts";
import { sampleEntry } from "../../testing/sample-view.ts";
import { arrivalText, importRefusals, proofText, recoveryText, webApiUrl } from "./descriptions.ts";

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

test("fetching memories shows its progress, and afterwards its result", () => {
  const lastRecovery = { eventCount: 12, sources: ["fox"] };
  const recoveryProgress = lastRecovery;
  const never = { recoveryProgress: null, lastRecovery: null };
  expect(recoveryText(texts, never)).toBe("");
  expect(recoveryText(texts, { recoveryProgress, lastRecovery })).toBe(
    "Fetching missed events: 12 so far…",
  );
  expect(recoveryText(texts, { ...never, lastRecovery })).toBe(
    "Fetched 12 missed events from 1 neighbour.",
  );
  expect(recoveryText(texts, { ...never, lastRecovery: { ...lastRecovery, sources: [] } })).toMatch(
    /^No missed events/,
  );
});

test("an address without a port gets the port of the mesh", () => {
  expect(webApiUrl("relay.example:7501")).toBe("http://relay.example:7501/narae.json");
  expect(webApiUrl("10.9.0.7")).toBe("http://10.9.0.7:7433/narae.json");
});

test("invalid lines and refused events are counted together, the most frequent reason first", () => {
  const told = importRefusals({
    lines: 20,
    events: 17,
    bad: { malformed: 1, unknown_kind: 2 },
    firstBad: [{ line: 3, reason: "malformed" }],
    remembered: 4,
    refused: { duplicate: 12, malformed: 1 },
  });
  expect(told.map(({ reason, count }) => [reason, count])).toEqual([
    ["duplicate", 12],
    ["malformed", 2],
    ["unknown_kind", 2],
  ]);
});
