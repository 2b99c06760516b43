import { expect, test } from "vitest";
import { dates as dateTexts } from "../../../locales/en/common.ts";
import { checkpoints as texts } from "../../../locales/en/under-the-hood.ts";
import type { BallotView, CheckpointView } from "../../../nara/view/view.ts";
import {
  ballotStatus,
  isInFavour,
  ownVoteText,
  previousText,
  timeLeft,
  voteText,
  waitText,
} from "./describe-votes.ts";

const nowMs = Date.UTC(2026, 2, 4, 12);
const figures = { restarts: 7, uptimeS: 1_893_600, firstSeenAtMs: nowMs };
const vote = (name: string, restarts = 7) => ({
  ...{ name, agrees: restarts === 7 },
  signed: { ...figures, restarts },
});
const ballot: BallotView = {
  ...{ round: 1, proposed: figures, endsAtMs: nowMs + 60_000, expected: 7 },
  ...{ votes: [vote("bob"), vote("carol"), vote("dave", 9)], outcome: null },
};
const checkpoint: CheckpointView = {
  ...{ id: "b", asOfMs: nowMs, figures, previousId: "a" },
  voters: [{ name: "bob", id: "bob-id", isSubject: false }],
};

test("figures are shown in words, unknown ones as unknown", () => {
  expect(texts.figures(figures)).toBe("7 restarts, 21 days of uptime, first seen on 4 March 2026");
  expect(texts.figures({ restarts: 1, uptimeS: 0, firstSeenAtMs: 0 })).toBe(
    "1 restart, uptime unknown, first-seen date unknown",
  );
});

test("an open vote shows the time left, and names the second round", () => {
  expect(ballotStatus(texts, ballot)).toBe("Votes: 3 of 7.");
  expect(timeLeft(texts, ballot, nowMs + 12_000)).toBe("48 s left");
  expect(timeLeft(texts, ballot, nowMs + 90_000)).toBe("0 s left");
  expect(ballotStatus(texts, { ...ballot, round: 2 })).toMatch(/^Round 2/);
});

test("a finished vote shows its result", () => {
  const agreed = { ...ballot, outcome: { is: "agreed", id: "b" } } as const;
  expect(ballotStatus(texts, agreed)).toBe("2 naras agreed.");
  expect(timeLeft(texts, agreed, nowMs)).toBe("");
  const failed = { ...ballot, outcome: { is: "failed", why: "nobody voted" } } as const;
  expect(ballotStatus(texts, failed)).toBe("Checkpoint failed: nobody voted.");
});

test("votes of neighbours and my own votes are shown", () => {
  expect(voteText(texts, vote("bob"))).toBe("agrees");
  expect(voteText(texts, vote("dave", 9))).toMatch(/^disagrees: 9 restarts/);
  const answer = { subject: "bob", atMs: nowMs - 60_000, round: 1, agreed: true, signed: figures };
  expect(ownVoteText(texts, answer, "1 min ago")).toMatch(/^1 min ago, round 1: your nara agreed/);
  expect(ownVoteText(texts, { ...answer, agreed: false }, "1 min ago")).toContain(
    "your nara disagreed",
  );
});

test("a checkpoint shows who signed it and which one came before", () => {
  expect(texts.signedBy(checkpoint.voters.length)).toBe(
    "Verified signatures from trusted peers: 1",
  );
  expect(previousText(texts, checkpoint, [checkpoint])).toBe("Previous checkpoint unknown");
  const first = { ...checkpoint, id: "a", previousId: "" };
  expect(previousText(texts, checkpoint, [checkpoint, first])).toBe(
    `Previous checkpoint: ${dateTexts.dateAndTime(nowMs)}`,
  );
  expect(previousText(texts, first, [checkpoint, first])).toBe("First checkpoint");
});

test("a vote without a first day is not shown as agreement, because it does not count", () => {
  const empty = { ...vote("bob"), signed: { ...figures, firstSeenAtMs: 0 } };
  expect([empty, vote("bob")].map(isInFavour)).toEqual([false, true]);
  expect(voteText(texts, empty)).toBe("not counted: no first-seen date");
});

test("the result says so if the voters agreed on figures that were not proposed", () => {
  const votes = [vote("bob", 9), vote("carol", 9)];
  expect(ballotStatus(texts, { ...ballot, votes, outcome: { is: "agreed", id: "b" } })).toBe(
    "2 naras agreed on different figures from your nara's.",
  );
});

test("the page says how long the person must wait after a start and after a checkpoint", () => {
  const minuteMs = 60_000;
  const waitAt = (minute: number, ...checkpointMinutes: readonly number[]): string =>
    waitText(
      texts,
      checkpointMinutes.map((at) => ({ asOfMs: at * minuteMs })),
      0,
      (atMs) => Math.ceil(atMs / minuteMs - minute),
    );
  expect(waitAt(3)).toContain("within 5 min");
  expect(waitAt(8)).toBe("");
  expect(waitAt(3, -20)).toBe("");
  expect(waitAt(37, 30, 9)).toBe("Available again in 3 min.");
  expect(waitAt(40, 30, 9)).toBe("");
});
