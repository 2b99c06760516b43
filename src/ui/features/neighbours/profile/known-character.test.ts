import { expect, test } from "vitest";
import { zeroStatus } from "../../../../nara/neighbours/status.ts";
import { isCharacterKnown } from "./known-character.ts";

test("the character of a nara is unknown until its status arrives", () => {
  expect(isCharacterKnown(zeroStatus)).toBe(false);
  expect(isCharacterKnown({ personality: { ...zeroStatus.personality, chill: 1 } })).toBe(true);
});
