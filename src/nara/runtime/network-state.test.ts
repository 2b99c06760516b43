import { expect, test } from "vitest";
import { createClockSkew } from "./network-state.ts";

test("without messages, the clock skew is unknown", () => {
  expect(createClockSkew().medianMs()).toBeNull();
});

test("one wrong clock does not change the median, however many messages come from it", () => {
  const skew = createClockSkew();
  skew.note("alice", 20);
  skew.note("bob", 30);
  for (let n = 0; n < 10; n++) skew.note("mallory", 9_000_000);
  expect(skew.medianMs()).toBe(30);
});

test("only the last fifty authors count", () => {
  const skew = createClockSkew();
  for (let n = 0; n < 50; n++) skew.note(`old-${n}`, 1000);
  for (let n = 0; n < 50; n++) skew.note(`new-${n}`, 5);
  expect(skew.medianMs()).toBe(5);
});
