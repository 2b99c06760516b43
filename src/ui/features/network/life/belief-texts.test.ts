import { expect, test } from "vitest";
import type { Belief, BeliefView, CheckpointView } from "../../../../app/view/view.ts";
import { common, dates as dateTexts } from "../../../../locales/en/common.ts";
import { life } from "../../../../locales/en/network/life.ts";
import { beliefText, ownVoteText, previousText, valueText } from "./belief-texts.ts";

const { beliefs, checkpoints: texts } = life;
const nowMs = new Date(2026, 2, 4, 12).getTime();
const nowS = nowMs / 1000;

test("digits of large numbers are in groups of three", () => {
  expect([7, 4211, 320_000].map(common.count)).toEqual(["7", "4\u202f211", "320\u202f000"]);
});

test("formats each belief in its own unit", () => {
  expect(valueText(beliefs, common, "restarts", 7, nowMs)).toBe("7");
  expect(valueText(beliefs, common, "start-time", nowS - 7200, nowMs)).toBe("2 h ago");
  expect(valueText(beliefs, common, "last-restart", 0, nowMs)).toBe("unknown");
  expect(valueText(beliefs, common, "uptime", 7200, nowMs)).toBe("2 h");
  expect(valueText(beliefs, common, "clout", 3.06, nowMs)).toBe("+3.1");
  expect(valueText(beliefs, common, "clout", -0.5, nowMs)).toBe("−0.5");
  expect(valueText(beliefs, common, "online", 0, nowMs)).toBe("offline");
});

const believed = (belief: Belief, value: number): BeliefView => ({
  belief,
  value,
  online: "MISSING",
  summary: undefined,
  reasons: [],
  total: 0,
  nara: "ana",
});

test("the value of the online status is a word", () => {
  expect(beliefText(beliefs, common, believed("online", 0), [], nowMs)).toBe("missing");
});

test("shows the last restart as never only if the start time is known and there are no restarts", () => {
  const lastRestartOf = (startS: number, restarts: number) => {
    const all = [believed("start-time", startS), believed("restarts", restarts)];
    return beliefText(beliefs, common, believed("last-restart", 0), all, nowMs);
  };
  expect(lastRestartOf(1, 0)).toBe("never");
  expect(lastRestartOf(0, 0)).toBe("unknown");
  expect(lastRestartOf(1, 2)).toBe("unknown");
});

const stats = { restarts: 7, uptimeS: 1_893_600, firstSeenAtMs: nowMs };
const checkpoint: CheckpointView = {
  id: "b",
  nara: "ana",
  asOfMs: nowMs,
  stats,
  previousId: "a",
  voters: [{ name: "bob", id: "bob-id", isSubject: false }],
};

test("formats the statistics of a checkpoint, including unknown values", () => {
  expect(texts.stats(stats)).toBe("7 restarts, 21 days of uptime, first seen on 4 March 2026");
  expect(texts.stats({ restarts: 1, uptimeS: 0, firstSeenAtMs: 0 })).toBe(
    "1 restart, uptime unknown, first-seen date unknown",
  );
});

test("describes the votes of the user's nara", () => {
  const castVote = { subject: "bob", atMs: nowMs - 60_000, round: 1, agreed: true, signed: stats };
  expect(ownVoteText(texts, castVote, "1 min ago")).toMatch(/^In round 1, 1 min ago, we agreed/);
  expect(ownVoteText(texts, { ...castVote, agreed: false }, "1 min ago")).toContain("we disagreed");
});

test("a checkpoint shows who signed it and which one came before", () => {
  expect(texts.signedBy(checkpoint.voters.length)).toBe("Signed by 1 trusted nara");
  expect(previousText(texts, checkpoint, [checkpoint])).toBe("The previous checkpoint is unknown");
  const first = { ...checkpoint, id: "a", previousId: undefined };
  expect(previousText(texts, checkpoint, [checkpoint, first])).toBe(
    `The previous checkpoint is from ${dateTexts.dateAndTime(nowMs)}`,
  );
  expect(previousText(texts, first, [checkpoint, first])).toBe("This is the first checkpoint");
});
