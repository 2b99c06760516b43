import { expect, test } from "vitest";
import { createStartTimeVotes, startTimeConsensus } from "./start-time-votes.ts";

test("without votes there is no consensus", () => {
  expect(startTimeConsensus([])).toBeUndefined();
});

test("two similar votes win against a single one with more weight", () => {
  const votes = [
    { startTimeS: 5000, weightS: 1000 },
    { startTimeS: 1010, weightS: 5 },
    { startTimeS: 1000, weightS: 5 },
  ];
  expect(startTimeConsensus(votes)).toBe(1010);
});

test("only the latest vote of each peer counts", () => {
  const box = createStartTimeVotes();
  box.cast("alice", { startTimeS: 1000, weightS: 500 }, 9000);
  box.cast("alice", { startTimeS: 2000, weightS: 5 }, 9000);
  expect(box.consensus()).toBe(2000);
});

test("a vote for a time in the future or for 0 is refused", () => {
  const box = createStartTimeVotes();
  expect(box.cast("alice", { startTimeS: 9001, weightS: 5 }, 9000)).toBe(false);
  expect(box.cast("alice", { startTimeS: 0, weightS: 5 }, 9000)).toBe(false);
  expect(box.cast("alice", { startTimeS: -5, weightS: 5 }, 9000)).toBe(false);
  expect(box.consensus()).toBeUndefined();
});

test("the weight of a vote is at most a month", () => {
  const box = createStartTimeVotes();
  box.cast("mallory", { startTimeS: 1000, weightS: 2 ** 60 }, 9000);
  box.cast("alice", { startTimeS: 5000, weightS: 2_592_001 }, 9000);
  box.cast("bob", { startTimeS: 5000, weightS: 1 }, 9000);
  expect(box.consensus()).toBe(5000);
});
