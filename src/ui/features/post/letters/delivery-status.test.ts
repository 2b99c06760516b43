import { expect, test } from "vitest";
import { letters } from "../../../../locales/en/letters.ts";
import { describeDelivery } from "./delivery-status.ts";

test.each([
  ["pending", "open", /^Sending/],
  ["pending", "unreachable", /^Waiting for a connection/],
  ["no-mailbox", "none", /you and Ana are both online/],
  ["sent", "open", /^Sent.*when Ana's back/],
  ["delivered", "unreachable", /^Delivered$/],
  ["full", "open", /Ana's mailbox is full/],
  ["rejected", "open", /Ana isn't accepting your letters/],
] as const)("a letter is %s while the post office is %s", (state, office, text) => {
  expect(
    describeDelivery(letters, state, {
      friendName: "Ana",
      isFriendAwake: false,
      postOffice: office,
    }),
  ).toMatch(text);
});
