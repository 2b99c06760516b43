import { expect, test } from "vitest";
import { defaultPreferences, isQuiet } from "./preferences.ts";

const withQuietHours = (fromMinute: number, toMinute: number) => ({
  ...defaultPreferences,
  quietHours: { fromMinute, toMinute },
});

test("quiet hours can span midnight", () => {
  const noon = withQuietHours(12 * 60, 13 * 60);
  expect([719, 720, 779, 780].map((minute) => isQuiet(noon, minute))).toEqual([
    false,
    true,
    true,
    false,
  ]);
  const night = withQuietHours(22 * 60, 7 * 60);
  expect([1319, 1320, 1439, 0, 419, 420].map((minute) => isQuiet(night, minute))).toEqual([
    false,
    true,
    true,
    true,
    true,
    false,
  ]);
});

test("a nara is never quiet without quiet hours, or if the time of day is unknown", () => {
  expect(isQuiet(defaultPreferences, 0)).toBe(false);
  expect(isQuiet(withQuietHours(0, 1439), undefined)).toBe(false);
});
