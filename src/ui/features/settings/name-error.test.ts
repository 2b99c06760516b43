import { expect, test } from "vitest";
import { name as texts } from "../../../locales/en/settings.ts";
import { nameError } from "./name-error.ts";

test("a bad name is refused with the reason", () => {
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
