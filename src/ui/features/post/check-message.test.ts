import { expect, test } from "vitest";
import { postcards as postcardTexts } from "../../../locales/en/post.ts";
import { longestPostcard } from "../../../worker/protocol.ts";
import { messageError } from "./check-message.ts";

test("a message must not be empty or too long, and spaces at both ends do not count", () => {
  expect(messageError(postcardTexts, " \n ")).toBe("Write a message first.");
  expect(messageError(postcardTexts, ` ${"💌".repeat(longestPostcard)} `)).toBeUndefined();
  expect(messageError(postcardTexts, "x".repeat(longestPostcard + 1))).toBe(
    "The message is 1 character too long.",
  );
  expect(messageError(postcardTexts, "x".repeat(longestPostcard + 7))).toBe(
    "The message is 7 characters too long.",
  );
});
