import { expect, test } from "vitest";
import type {
  BallotView,
  Belief,
  BeliefView,
  CheckpointView,
  EventView,
} from "../../../app/view/view.ts";
import { common, dates as dateTexts } from "../../../locales/en/common.ts";
import {
  event as eventTexts,
  flair as flairTexts,
  opinions,
  recovery as recoveryTexts,
  checkpoints as texts,
} from "../../../locales/en/under-the-hood.ts";
import { sampleEntry } from "../../testing/sample-view.ts";
import {
  arrivalText,
  awakeDays,
  ballotStatus,
  beliefText,
  countImportRejections,
  isInFavour,
  legendOf,
  ownVoteText,
  previousText,
  proofText,
  recoveryText,
  shownFlair,
  timeLeft,
  valueText,
  voteText,
  waitText,
  webApiUrl,
} from "./descriptions.ts";

const event = (overrides: Partial<EventView>): EventView => ({
  ...sampleEntry(0, "bob", 1e12),
  signed: true,
  author: "bob",
  vouchers: [],
  arrival: undefined,
  effects: [],
  source: "{}",
  ...overrides,
});

test("names the signer of an event, or the peers that vouch for it", () => {
  expect(proofText(eventTexts, event({}))).toBe("Signed by bob and verified.");
  expect(proofText(eventTexts, event({ author: undefined }))).toMatch(/Signed by several naras/);
  const hearsay = event({ signed: false, author: undefined, vouchers: ["ann", "eve"] });
  expect(proofText(eventTexts, hearsay)).toBe("Unsigned, relayed by ann and eve.");
});

test("describes how an event arrived", () => {
  expect(arrivalText(eventTexts, { path: "zine", from: "ann" })).toBe(
    "Received in a zine from ann.",
  );
  expect(arrivalText(eventTexts, { path: "own" })).toBe("Created by your nara.");
  expect(arrivalText(eventTexts, undefined)).toMatch(/Source unknown/);
});

test("shows the progress of fetching missed events, and then the result", () => {
  const lastRecovery = { eventCount: 12, sources: ["fox"] };
  const recoveryProgress = lastRecovery;
  const never = { recoveryProgress: null, lastRecovery: null };
  expect(recoveryText(recoveryTexts, never)).toBe("");
  expect(recoveryText(recoveryTexts, { recoveryProgress, lastRecovery })).toBe(
    "Fetching missed events: 12 so far…",
  );
  expect(recoveryText(recoveryTexts, { ...never, lastRecovery })).toBe(
    "Fetched 12 missed events from 1 neighbour.",
  );
  expect(
    recoveryText(recoveryTexts, { ...never, lastRecovery: { ...lastRecovery, sources: [] } }),
  ).toMatch(/^No missed events/);
});

test("an address without a port gets the port of the mesh", () => {
  expect(webApiUrl("relay.example:7501")).toBe("http://relay.example:7501/narae.json");
  expect(webApiUrl("10.9.0.7")).toBe("http://10.9.0.7:7433/narae.json");
});

test("counts invalid lines and rejected events together, the most frequent reason first", () => {
  const counts = countImportRejections({
    lines: 20,
    events: 17,
    bad: { malformed: 1, unknown_kind: 2 },
    firstBad: [{ line: 3, reason: "malformed" }],
    stored: 4,
    dropped: { duplicate: 12, malformed: 1 },
  });
  expect(counts.map(({ reason, count }) => [reason, count])).toEqual([
    ["duplicate", 12],
    ["malformed", 2],
    ["unknown_kind", 2],
  ]);
});

const nowMs = Date.UTC(2026, 2, 4, 12);
const nowS = nowMs / 1000;

test("digits of large numbers are in groups of three", () => {
  expect([7, 4211, 320_000].map(common.count)).toEqual(["7", "4\u202f211", "320\u202f000"]);
});

test("formats each belief in its own unit", () => {
  expect(valueText(opinions, common, "restarts", 7, nowMs)).toBe("7");
  expect(valueText(opinions, common, "start-time", nowS - 7200, nowMs)).toBe("2 h ago");
  expect(valueText(opinions, common, "last-restart", 0, nowMs)).toBe("unknown");
  expect(valueText(opinions, common, "uptime", 7200, nowMs)).toBe("2 h");
  expect(valueText(opinions, common, "clout", 3.06, nowMs)).toBe("+3.1");
  expect(valueText(opinions, common, "clout", -0.5, nowMs)).toBe("−0.5");
  expect(valueText(opinions, common, "online", 0, nowMs)).toBe("offline");
});

const believed = (belief: Belief, value: number): BeliefView => ({
  belief,
  value,
  online: "MISSING",
  summary: undefined,
  reasons: [],
  total: 0,
});

test("the value of the online status is a word", () => {
  expect(beliefText(opinions, common, believed("online", 0), [], nowMs)).toBe("missing");
});

test("shows the last restart as never only if the start time is known and there are no restarts", () => {
  const lastRestartOf = (startS: number, restarts: number) => {
    const all = [believed("start-time", startS), believed("restarts", restarts)];
    return beliefText(opinions, common, believed("last-restart", 0), all, nowMs);
  };
  expect(lastRestartOf(1, 0)).toBe("never");
  expect(lastRestartOf(0, 0)).toBe("unknown");
  expect(lastRestartOf(1, 2)).toBe("unknown");
});

const stats = { restarts: 7, uptimeS: 1_893_600, firstSeenAtMs: nowMs };
const vote = (name: string, restarts = 7) => ({
  name,
  agrees: restarts === 7,
  signed: { ...stats, restarts },
});
const ballot: BallotView = {
  trigger: "user",
  round: 1,
  proposed: stats,
  endsAtMs: nowMs + 60_000,
  expected: 7,
  votes: [vote("bob"), vote("carol"), vote("dave", 9)],
  outcome: null,
};
const checkpoint: CheckpointView = {
  id: "b",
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

test("an open vote shows the time left, and names the second round", () => {
  expect(ballotStatus(texts, ballot)).toBe("Votes: 3 of 7.");
  expect(timeLeft(texts, ballot, nowMs + 12_000)).toBe("48 s left");
  expect(timeLeft(texts, ballot, nowMs + 90_000)).toBe("0 s left");
  expect(ballotStatus(texts, { ...ballot, round: 2 })).toMatch(/^Round 2/);
});

test("a finished vote shows its result", () => {
  const agreed = { ...ballot, outcome: { status: "agreed", id: "b" } } as const;
  expect(ballotStatus(texts, agreed)).toBe("2 naras agreed.");
  expect(timeLeft(texts, agreed, nowMs)).toBe("");
  const failed = { ...ballot, outcome: { status: "failed", reason: "nobody voted" } } as const;
  expect(ballotStatus(texts, failed)).toBe("Checkpoint failed: nobody voted.");
});

test("describes the votes of neighbours and of the user's nara", () => {
  expect(voteText(texts, vote("bob"))).toBe("agrees");
  expect(voteText(texts, vote("dave", 9))).toMatch(/^disagrees: 9 restarts/);
  const castVote = { subject: "bob", atMs: nowMs - 60_000, round: 1, agreed: true, signed: stats };
  expect(ownVoteText(texts, castVote, "1 min ago")).toMatch(
    /^1 min ago, round 1: your nara agreed/,
  );
  expect(ownVoteText(texts, { ...castVote, agreed: false }, "1 min ago")).toContain(
    "your nara disagreed",
  );
});

test("a checkpoint shows who signed it and which one came before", () => {
  expect(texts.signedBy(checkpoint.voters.length)).toBe(
    "Verified signatures from trusted peers: 1",
  );
  expect(previousText(texts, checkpoint, [checkpoint])).toBe("Previous checkpoint unknown");
  const first = { ...checkpoint, id: "a", previousId: undefined };
  expect(previousText(texts, checkpoint, [checkpoint, first])).toBe(
    `Previous checkpoint: ${dateTexts.dateAndTime(nowMs)}`,
  );
  expect(previousText(texts, first, [checkpoint, first])).toBe("First checkpoint");
});

test("a vote without a first-seen date is not counted as agreement", () => {
  const empty = { ...vote("bob"), signed: { ...stats, firstSeenAtMs: 0 } };
  expect([empty, vote("bob")].map(isInFavour)).toEqual([false, true]);
  expect(voteText(texts, empty)).toBe("not counted: no first-seen date");
});

test("reports when the voters agreed on values other than those proposed", () => {
  const votes = [vote("bob", 9), vote("carol", 9)];
  expect(ballotStatus(texts, { ...ballot, votes, outcome: { status: "agreed", id: "b" } })).toBe(
    "2 naras agreed on different figures from your nara's.",
  );
});

test("says how long the user must wait after a start and after a checkpoint", () => {
  const minuteMs = 60_000;
  const waitAt = (minute: number, ...checkpointMinutes: readonly number[]): string =>
    waitText(
      texts,
      checkpointMinutes.map((checkpointMinute) => ({ asOfMs: checkpointMinute * minuteMs })),
      0,
      (atMs) => Math.ceil(atMs / minuteMs - minute),
    );
  expect(waitAt(3)).toContain("within 5 min");
  expect(waitAt(8)).toBe("");
  expect(waitAt(3, -20)).toBe("");
  expect(waitAt(37, 30, 9)).toBe("Available again in 3 min.");
  expect(waitAt(40, 30, 9)).toBe("");
});

const hour = 3_600_000;
const at = (day: number, hours: number): number => new Date(2026, 5, day, hours).getTime();

test("splits an online period at midnight, and extends an open period to the current time", () => {
  const days = awakeDays(
    [
      { fromMs: at(9, 18), toMs: at(10, 6) },
      { fromMs: at(10, 9), toMs: undefined },
    ],
    at(10, 12),
  );
  expect(days).toEqual([
    { startMs: at(9, 0), awakeMs: 6 * hour, spans: [{ from: 0.75, to: 1 }] },
    {
      startMs: at(10, 0),
      awakeMs: 9 * hour,
      spans: [
        { from: 0, to: 0.25 },
        { from: 0.375, to: 0.5 },
      ],
    },
  ]);
});

test("only the last week is shown", () => {
  expect(awakeDays([{ fromMs: at(1, 0), toMs: undefined }], at(20, 1))).toHaveLength(7);
  expect(awakeDays([{ fromMs: at(1, 0), toMs: at(2, 0) }], at(20, 1))).toEqual([]);
});

const meaningsIn = (flair: string, trend = "", trendEmoji = "") =>
  legendOf(flairTexts, common, { name: "ann", flair, trend, trendEmoji }).map(
    ({ mark, meaning }) => `${mark} ${meaning}`,
  );

test("each emoji of a flair is explained once, in order", () => {
  expect(meaningsIn("🐚🪟🎷🍕🍕🍔🐦🆒📡", "bob-style", "🎷")).toEqual([
    "🐚 its soul is bonded to its name",
    "🪟 lives in a browser",
    "🎷 copying bob's style",
    "🍕🍔 favourite things",
    "🐦 thinks it's the youngest in its barrio",
    "🆒 its machine is idle",
    "📡 woke up less than two minutes ago",
  ]);
});

test("keeps multi-codepoint emojis whole, and explains a name that is not bonded to the soul", () => {
  expect(meaningsIn("👤🧑‍🚀❄️")).toEqual([
    "👤 its soul is bonded to another name",
    "🧑‍🚀 named after its machine",
    "❄️ lives on NixOS",
  ]);
});

test("an empty flair has no explanations, and a very long one has a limited number", () => {
  expect(meaningsIn("")).toEqual([]);
  expect(meaningsIn("<b>x</b>")[0]).toMatch(/^</);
  expect(
    legendOf(flairTexts, common, {
      name: "ann",
      flair: "🍕🍔🍦".repeat(500),
      trend: "",
      trendEmoji: "",
    }).map(({ mark }) => mark),
  ).toEqual(["🍕", "🍔🍦"]);
});

test("a nara is not shown as the oldest and the youngest at once", () => {
  expect(shownFlair({ flair: "🐚🧓👑🐦👶", restarts: 0 })).toBe("🐚🧓👶");
  expect(shownFlair({ flair: "🐚🧓👑🐤🐦", restarts: 0 })).toBe("🐚");
  expect(shownFlair({ flair: "🐚🧓👑", restarts: 0 })).toBe("🐚🧓👑");
});

test("the badge for the most restarts needs a restart", () => {
  expect(shownFlair({ flair: "🐚🔁", restarts: 0 })).toBe("🐚");
  expect(shownFlair({ flair: "🐚🔁", restarts: 1 })).toBe("🐚🔁");
});

test("an offline nara has no badges that apply only while online", () => {
  expect(shownFlair({ flair: "🐚🐤👶📡", restarts: 0, online: "OFFLINE" })).toBe("🐚👶");
  expect(shownFlair({ flair: "🐚🐤👶📡", restarts: 0, online: "ONLINE" })).toBe("🐚🐤👶📡");
});

test("hides the unknown-age badge once the age is known", () => {
  expect(shownFlair({ flair: "🐚🤔", restarts: 0, firstSeenAtMs: 1 })).toBe("🐚");
  expect(shownFlair({ flair: "🐚🤔", restarts: 0, firstSeenAtMs: 0 })).toBe("🐚🤔");
});
