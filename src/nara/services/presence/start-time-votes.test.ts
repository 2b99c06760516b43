import { expect, test } from "vitest";
import { createStartTimeVotes, startTimeConsensus } from "./message-handlers.ts";

test("without votes there is no consensus", () => {
  expect(startTimeConsensus([])).toBeUndefined();
});

test("two similar votes outweigh a single heavier one", () => {
  const votes = [
    { startTimeS: 5000, weightS: 1000 },
    { startTimeS: 1010, weightS: 5 },
    { startTimeS: 1000, weightS: 5 },
  ];
  expect(startTimeConsensus(votes)).toBe(1010);
});

test("only the latest vote of each peer counts", () => {
  const votes = createStartTimeVotes();
  votes.cast("me", "alice", { startTimeS: 1000, weightS: 500 });
  expect(votes.cast("me", "alice", { startTimeS: 2000, weightS: 5 })).toBe(2000);
});

test("the weight of a vote is at most a month", () => {
  const votes = createStartTimeVotes();
  votes.cast("me", "mallory", { startTimeS: 5000, weightS: 2 ** 60 });
  expect(votes.cast("me", "alice", { startTimeS: 1000, weightS: 2_592_000 })).toBe(1000);
});
