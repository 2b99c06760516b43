import { expect, test } from "vitest";
import { notices as texts } from "../../../locales/en/home.ts";
import { clockSkewText, offlineText } from "./plaza-warnings.ts";

test("the text about a lost connection says since when, and when the next try is", () => {
  const plaza = { sinceMs: 1_000_000, nextTryAtMs: 1_100_000 };
  expect(offlineText(texts, 1_090_000, plaza)).toBe("Offline for 1 min. Retrying in 10 s.");
  expect(offlineText(texts, 1_100_000, plaza)).toBe("Offline for 1 min. Retrying now…");
  expect(offlineText(texts, 1_100_000, { ...plaza, nextTryAtMs: 0 })).toBe(
    "You can reconnect it in Under the hood.",
  );
});

test("only a wrong clock is mentioned", () => {
  expect(clockSkewText(texts, null)).toBeUndefined();
  expect(clockSkewText(texts, -900)).toBeUndefined();
  expect(clockSkewText(texts, 125_000)).toMatch(/2 min fast/);
  expect(clockSkewText(texts, -125_000)).toMatch(/2 min slow/);
});
