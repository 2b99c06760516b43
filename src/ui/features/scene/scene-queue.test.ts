import { expect, test } from "vitest";
import { createRecentLines } from "../../naras/spoken-lines.ts";
import { samplePostcard } from "../../testing/sample-postcard.ts";
import { createSceneQueue } from "./scene-queue.ts";
import type { News } from "./scenes.ts";

/**
 * Creates a queue in which Ben and Cleo are humans, and Cleo is also a friend. The visit starts at
 * time 0.
 */
function createTestQueue() {
  let nowMs = 0;
  const queue = createSceneQueue({
    myName: "me",
    recentLines: createRecentLines(() => nowMs),
    maxCrowd: () => 6,
    isPerson: (name) => ["ben", "cleo"].includes(name),
    isFriend: (name) => name === "cleo",
    visitStartMs: () => 0,
  });
  /** Adds the news at the given second, and returns what the queue plays then. */
  const playAt = (second: number, ...added: readonly News[]): readonly News[] => {
    nowMs = second * 1000;
    for (const news of added) queue.add({ ...news, atMs: news.atMs || nowMs });
    return queue.next(nowMs) ?? [];
  };
  const actorsAt = (...when: Parameters<typeof playAt>) =>
    playAt(...when)
      .map(({ actor }) => actor)
      .join(" ");
  return { queue, playAt, actorsAt };
}

const between = (actor: string, target: string) =>
  ({ id: "", atMs: 0, actor, target, isMine: [actor, target].includes("me") }) as const;
const wave = (actor: string, target: string): News => ({ ...between(actor, target), type: "wave" });
const tease = (actor: string, target: string, reason = `joke of ${actor}`): News => ({
  ...between(actor, target),
  type: "tease",
  reason,
  isOwnIdea: actor !== "ben",
});
const presence = (type: "howdy" | "arrival" | "goodbye", actor: string): News => ({
  type,
  id: "",
  atMs: 0,
  actor,
  isMine: type === "howdy",
});

test("on a busy network, plays scenes back to back for a minute, and then one every 30 seconds", () => {
  const { playAt } = createTestQueue();
  const seconds = Array.from({ length: 300 }, (_, second) => second).filter(
    (second) => playAt(second, tease(`nara-${second}`, "owl")).length > 0,
  );
  expect(seconds).toEqual([0, 8, 16, 24, 32, 40, 48, 56, 64, 94, 124, 154, 184, 214, 244, 274]);
});

test("plays a repeated joke, postcard or wave only once in half an hour", () => {
  const { playAt } = createTestQueue();
  const card = samplePostcard("ben", "soup?");
  const postcard: News = { ...between("ben", "me"), type: "postcard-carried", card };
  const played = Array.from({ length: 1800 }, (_, second) =>
    playAt(second, tease(`nara-${second}`, "me", "the same joke"), wave("fox", "me"), postcard),
  );
  expect(played.flat().map(({ type }) => type)).toEqual(["postcard-carried", "tease", "wave"]);
  expect(playAt(1900, wave("fox", "me"))).toHaveLength(1);
});

test("plays the user's actions, a human's actions and a friend's mail at once, even while throttled", () => {
  const letter: News = {
    ...between("cleo", "me"),
    type: "letter",
    isSealed: true,
    mail: { friendKey: "key", id: "id", isUnread: true },
  };
  for (const news of [wave("me", "fox"), tease("ben", "me"), letter]) {
    const { actorsAt } = createTestQueue();
    expect(actorsAt(100, tease("fox", "me"))).toBe("fox");
    expect(actorsAt(101, wave("owl", "me"), news)).toBe(news.actor);
  }
});

test("interactions between other humans and a friend's arrival wait only for the current scene", () => {
  const { actorsAt } = createTestQueue();
  actorsAt(100, tease("fox", "owl"));
  expect(actorsAt(101, presence("arrival", "ben"), presence("arrival", "cleo"))).toBe("");
  expect(actorsAt(108, wave("ben", "owl"))).toBe("cleo");
  expect(actorsAt(114)).toBe("ben");
  expect(actorsAt(125)).toBe("");
});

test("always plays a human's tease, but omits a repeated joke", () => {
  const { playAt } = createTestQueue();
  expect(playAt(100, tease("ben", "me"))).toMatchObject([{ reason: "joke of ben" }]);
  expect(playAt(200, tease("ben", "me"))).toMatchObject([{ reason: "" }]);
});

test("does not throttle the reaction to the user's action", () => {
  const { actorsAt } = createTestQueue();
  actorsAt(100, wave("me", "fox"));
  expect(actorsAt(107, wave("fox", "me"))).toBe("fox");
});

test("leaves time to reply to a human's tease, even in the first minute", () => {
  const { queue, actorsAt } = createTestQueue();
  expect(actorsAt(1, tease("fox", "me"), tease("ben", "me"))).toBe("ben");
  expect(queue.nextAtMs()).toBeGreaterThan(16_000);
});

test("a scene with a reply button is not followed by its equals or by lesser news for 15 seconds", () => {
  const others = [tease("owl", "me"), wave("ben", "owl"), presence("arrival", "cleo")];
  for (const first of [tease("fox", "me"), wave("fox", "me"), wave("ben", "me")]) {
    const { actorsAt } = createTestQueue();
    expect(actorsAt(1, first)).toBe(first.actor);
    const equal = wave(first.actor === "ben" ? "cleo" : "cat", "me");
    expect(actorsAt(2, equal, ...others)).toBe("");
    expect(actorsAt(16)).toBe("");
    expect(actorsAt(20)).not.toBe("");
  }
});

test("orders ambient news: about the user's nara first, then goodbyes, then the rest", () => {
  const { actorsAt } = createTestQueue();
  const all = [tease("fox", "owl"), presence("goodbye", "bear"), tease("cat", "me")];
  expect([actorsAt(1, ...all), actorsAt(20), actorsAt(28)]).toEqual(["cat", "bear", "fox"]);
});

test("merges greetings into one scene, and drops further greetings for a minute", () => {
  const { queue, actorsAt } = createTestQueue();
  const howdys = ["fox", "owl", "fox", "bear"].map((name) => presence("howdy", name));
  expect(actorsAt(1, ...howdys)).toBe("fox owl bear");
  expect(actorsAt(10, presence("howdy", "cat"))).toBe("");
  expect(queue.hasNewsOf("cat")).toBe(false);
  expect(actorsAt(61, presence("howdy", "cat"))).toBe("cat");
});

test("expires news about others after 30 seconds, and news about the user's nara after a minute", () => {
  const playedAt = (second: number, news: News) =>
    createTestQueue().actorsAt(second, { ...news, atMs: 1000 });
  expect([30, 31].map((second) => playedAt(second, tease("fox", "owl")))).toEqual(["fox", ""]);
  expect([60, 61].map((second) => playedAt(second, tease("fox", "me")))).toEqual(["fox", ""]);
});

test("does not play a nara's earlier actions after its goodbye", () => {
  const { queue, playAt } = createTestQueue();
  playAt(5, presence("goodbye", "fox"), { ...tease("fox", "owl"), atMs: 3000 });
  expect(playAt(15, presence("arrival", "fox"))).toMatchObject([{ type: "arrival" }]);
  expect(queue.nextAtMs()).toBeUndefined();
});
