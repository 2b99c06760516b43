import { expect, test } from "vitest";
import { firstCharacter, postmarkName } from "./fit-postmark.ts";

test("a stamp is one character, and a long name is shortened for its postmark", () => {
  expect(firstCharacter({ stamp: "👩‍🚀 and a long story" })).toBe("👩‍🚀");
  expect(firstCharacter({ stamp: "" })).toBe("");
  expect(postmarkName("noisy-bear-189")).toBe("noisy-bear-189");
  expect(postmarkName("a-very-long-name-indeed-001")).toBe("a-very-long-name…");
});
