import { expect, test } from "vitest";
import { recovery as texts } from "../../../../locales/en/under-the-hood.ts";
import { lastRecoveryText, recoveryProgressText } from "./recovery-status.ts";

const recoveryProgress = {
  eventCount: 0,
  wanted: 5000,
  sources: [],
  givenUp: [],
  isWaiting: false,
};

test("the progress of fetching memories is one line", () => {
  expect(recoveryProgressText(texts, { recoveryProgress: null })).toBeUndefined();
  expect(recoveryProgressText(texts, { recoveryProgress })).toBe("Fetching memories…");
  expect(
    recoveryProgressText(texts, {
      recoveryProgress: { ...recoveryProgress, eventCount: 3200, sources: ["a", "b", "c", "d"] },
    }),
  ).toMatch(/^Fetching memories: 3.200 of 5.000 events from 4 neighbours$/u);
  expect(
    recoveryProgressText(texts, {
      recoveryProgress: { ...recoveryProgress, eventCount: 7, isWaiting: true },
    }),
  ).toBe("Fetching memories: 7 so far, next try soon");
});

test("the result of fetching memories is shown afterwards", () => {
  const lastRecovery = { eventCount: 12, sources: ["fox"], givenUp: [], endedAtMs: 1 };
  expect(lastRecoveryText(texts, { lastRecovery: null })).toBeUndefined();
  expect(lastRecoveryText(texts, { lastRecovery })).toBe(
    "Your nara fetched 12 missed events from 1 neighbour.",
  );
  expect(
    lastRecoveryText(texts, { lastRecovery: { ...lastRecovery, eventCount: 0, sources: [] } }),
  ).toMatch(/^No neighbour/);
});
