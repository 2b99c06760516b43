import { expect, test } from "vitest";
import { letters } from "../../../../locales/en/letters.ts";
import { whereaboutsOf } from "./letter-state.ts";

test.each([
  ["pending", "unreachable", /^Waiting here.*as soon as it can/, false],
  ["no-mailbox", "none", /^Waiting here.*only while you and Ana are both online/, false],
  ["no-mailbox", "open", /^Waiting here.*only while you are both here/, false],
  ["sent", "open", /^At the post office/, false],
  ["delivered", "none", /^Delivered $/, false],
  ["full", "open", /mailbox is full.*kept here.*tries again/, true],
  ["rejected", "open", /^Refused Ana takes no letters/, true],
] as const)(
  "a letter that is %s while the post office is %s",
  (state, office, words, isRefusal) => {
    const found = whereaboutsOf(letters, state, office, "Ana");
    expect(`${found?.label} ${found?.next}`).toMatch(words);
    expect(found?.isRefusal).toBe(isRefusal);
  },
);
