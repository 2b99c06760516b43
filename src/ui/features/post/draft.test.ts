import { expect, test } from "vitest";
import { postcards as postcardTexts } from "../../../locales/en/views/post.ts";
import { postcardLimit } from "../../../worker/protocol.ts";
import { messageError, sharedText } from "./draft.ts";

test("rejects an empty or overlong message, ignoring leading and trailing whitespace", () => {
  expect(messageError(postcardTexts, " \n ")).toBe("Write a message first.");
  expect(messageError(postcardTexts, ` ${"💌".repeat(postcardLimit.characters)} `)).toBeUndefined();
  expect(messageError(postcardTexts, "x".repeat(postcardLimit.characters + 1))).toBe(
    "Your message is 1 character too long.",
  );
  expect(messageError(postcardTexts, "x".repeat(postcardLimit.characters + 7))).toBe(
    "Your message is 7 characters too long.",
  );
});

test.each([
  ["", undefined],
  ["?from=launcher", undefined],
  ["?text=howdy%20%26%20hello", "howdy & hello"],
  ["?url=https%3A%2F%2Fnara.example%2F", "https://nara.example/"],
  ["?text=%20look+at+this%0A&url=https%3A%2F%2Fnara.example", "look at this https://nara.example"],
  ["?text=%E0%A4%A", "\ufffd%A"],
])("extracts from the query %j the shared text %j", (search, text) => {
  expect(sharedText(search)).toBe(text);
});

test("a website cannot fill the form with more than 2,000 characters", () => {
  expect(sharedText(`?text=${"🌱".repeat(100_000)}`)).toBe("🌱".repeat(2000));
});
