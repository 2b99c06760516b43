import { expect, test } from "vitest";
import { letters } from "../../../../locales/en/letters.ts";
import { describeDelivery } from "./delivery-status.ts";

test.each([
  ["pending", "open", /^Sending/, false],
  ["pending", "unreachable", /^Waiting for a connection/, false],
  ["no-mailbox", "none", /you and Ana are both online/, false],
  ["sent", "open", /^Sent/, false],
  ["delivered", "unreachable", /^Delivered$/, false],
  ["full", "open", /Ana's mailbox is full/, true],
  ["rejected", "open", /Ana isn't accepting your letters/, true],
] as const)("a letter is %s while the post office is %s", (state, office, text, isError) => {
  expect(describeDelivery(letters, state, office, "Ana")).toEqual({
    text: expect.stringMatching(text),
    isError,
  });
});
