import { expect, test } from "vitest";
import { name as texts } from "../../../locales/en/settings.ts";
import { formatMinute, nameError, parseMinute } from "./settings-input.ts";

test("times of day are parsed and formatted", () => {
  for (const minute of [0, 425, 1320, 1439]) expect(parseMinute(formatMinute(minute))).toBe(minute);
  expect(parseMinute("22:00:00")).toBe(1320);
  for (const typed of ["", "24:00", "12:60", "noon", "7:5"])
    expect(parseMinute(typed)).toBeUndefined();
});

test("an invalid name is rejected with a reason", () => {
  expect(nameError(texts, "noisy-bear-189")).toBeUndefined();
  expect(nameError(texts, "0")).toBeUndefined();
  expect(nameError(texts, "")).toBeDefined();
  expect(nameError(texts, "-bear")).toBeDefined();
  expect(nameError(texts, "Bear")).toMatch(/lowercase letters/);
  expect(nameError(texts, "noisy bear")).toMatch(/spaces/);
  expect(nameError(texts, "bär")).toBeDefined();
  expect(nameError(texts, "b".repeat(63))).toBeUndefined();
  expect(nameError(texts, "b".repeat(64))).toBeDefined();
});
