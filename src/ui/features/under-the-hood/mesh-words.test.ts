import { expect, test } from "vitest";
import { recovery as texts } from "../../../locales/en/under-the-hood.ts";
import { recoveryText, webApiUrl } from "./mesh-words.ts";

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
