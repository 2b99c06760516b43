import { expect, test } from "vitest";
import { entryFieldsOf } from "../../app/services/recall/event-entries.ts";
import type { TimelineEntry } from "../../app/view/view.ts";
import { type NaraView, withDelta } from "../../app/view/view-parts.ts";
import type { SocialPayload } from "../../nara/events/social.ts";
import { describeEvent, newSyncEvent, type SyncEvent } from "../../nara/events/sync-event.ts";
import { sampleFriend } from "../testing/sample-friends.ts";
import { quietView, sampleNews } from "../testing/sample-news.ts";
import { sampleNeighbour } from "../testing/sample-view.ts";

const nowMs = 1e12;
const view = quietView(nowMs);
const me = view.me.name;

const entryOf = (event: SyncEvent, atMs = nowMs): TimelineEntry => ({
  ...describeEvent(event),
  ...entryFieldsOf(event, me),
  id: event.id,
  atMs,
  signed: true,
});
const social = (payload: Partial<SocialPayload>) =>
  entryOf(newSyncEvent("social", 1n, { type: "observation", ...payload }));
const report = (type: string, observer: string, subject: string, online_state = "") =>
  entryOf(newSyncEvent("observation", 1n, { type, observer, subject, online_state }));
const feedOf = (timeline: readonly TimelineEntry[], base: NaraView = view) =>
  listActivities({ ...base, timeline });

test("a stamp names its sender, the writer of the postcard, and the stamp", () => {
  expect(feedOf([social({ actor: "fox", target: me, reason: "stamp 🌸" })])).toMatchObject([
    { type: "stamp", actor: "fox", target: me, stamp: "🌸", isMine: true },
  ]);
});

test("unknown reasons and routine protocol events produce no activities", () => {
  const reasons = ["toString", "constructor", "anything", "offline", "journey-timeout"];
  expect(feedOf(reasons.map((reason) => social({ actor: "fox", target: "owl", reason })))).toEqual(
    [],
  );
});

test("the actor of an observation is its subject, and the user's own nara is never listed as missing", () => {
  const missing = (observer: string, subject: string) =>
    feedOf([report("status-change", observer, subject, "MISSING")]);
  expect(missing(me, "fox")).toMatchObject([{ type: "missing", actor: "fox", isMine: false }]);
  expect(missing("fox", me)).toEqual([]);
});

test("a restart that is reported shortly after an arrival is deduplicated", () => {
  const typesAfter = (agoMs: number) =>
    feedOf([
      entryOf(newSyncEvent("hey-there", 1n, { From: "fox" }), nowMs - agoMs),
      report("restart", "owl", "fox"),
    ]).map(({ type }) => type);
  expect(typesAfter(48_000)).toEqual(["arrival"]);
  expect(typesAfter(600_000)).toEqual(["arrival", "restart"]);
});

test("the hops of a postcard that the user's nara has carried are deduplicated", () => {
  const carried = withDelta(view, sampleNews("postcard-passes", view, nowMs));
  const target = carried.postcards.carriedCards[0]!.from.name;
  const hop = social({ actor: "owl", target, reason: "journey-pass" });
  expect(feedOf([hop])).toMatchObject([{ type: "postcard-hop" }]);
  expect(feedOf([hop], carried)).toMatchObject([{ type: "postcard-carried", actor: target }]);
});

test("mail identifies the friend by key, and a game has no result until the user has moved", () => {
  const ben = sampleNeighbour(1, nowMs);
  const feed = (...friend: Parameters<typeof sampleFriend>) =>
    listActivities({ ...view, friends: { ...view.friends, ...sampleFriend(...friend) } });
  expect(feed(ben, [{ type: "wave" }])).toMatchObject([
    { type: "wave", actor: ben.name, mail: { friendKey: ben.publicKey, isUnread: true } },
  ]);
  const [game, moves] = [{ id: "game", atMs: 0 }, [{ type: "move", text: "game" }]] as const;
  expect(feed(ben, moves, { game: { ...game, state: "my turn" } })).toMatchObject([
    { type: "my-turn" },
  ]);
  const over = { ...game, state: "over", mine: "rock", theirs: "paper", outcome: "lost" } as const;
  expect(feed(ben, moves, { lastResult: over })).toMatchObject([
    { type: "game", game: { outcome: "lost" }, isPlayedByUser: true },
  ]);
});

test("activities of a blocked nara are omitted", () => {
  const { name, publicKey: key } = view.neighbours[0]!;
  const blocking = { ...view, friends: { ...view.friends, blocked: [{ name, key }] } };
  expect(feedOf([social({ actor: name, target: me, reason: "wave" })], blocking)).toEqual([]);
});
