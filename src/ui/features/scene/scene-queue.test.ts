import { expect, test } from "vitest";
import { createRecentLines } from "../../base/spoken-lines.ts";
import { samplePostcard } from "../../testing/sample-postcard.ts";
import { createSceneQueue } from "./scene-queue.ts";
import type { News } from "./scenes.ts";

/** Ben and Cleo are people, and Cleo is a friend. The visit starts at time 0. */
function createHill() {
  let nowMs = 0;
  const queue = createSceneQueue({
    myName: "me",
    recentLines: createRecentLines(() => nowMs),
    maxCrowd: () => 6,
    isPerson: (name) => ["ben", "cleo"].includes(name),
    isFriend: (name) => name === "cleo",
    visitStartMs: () => 0,
  });
  /** What is played at this second, after this news has arrived. */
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
const tease = (actor: string, target: string, joke = `joke of ${actor}`): News => ({
  ...between(actor, target),
  type: "tease",
  joke,
  isOwnIdea: actor !== "ben",
});
const presence = (type: "howdy" | "arrival" | "goodbye", actor: string): News => ({
  type,
  id: "",
  atMs: 0,
  actor,
  isMine: type === "howdy",
});

test("on a busy network, the first minute is lively, and then there is a scene every half minute", () => {
  const { playAt } = createHill();
  const seconds = Array.from({ length: 300 }, (_, second) => second).filter(
    (second) => playAt(second, tease(`nara-${second}`, "me")).length > 0,
  );
  expect(seconds).toEqual([0, 8, 16, 24, 32, 40, 48, 56, 64, 94, 124, 154, 184, 214, 244, 274]);
});

test("a network that repeats itself gets each joke, postcard and wave played once in half an hour", () => {
  const { playAt } = createHill();
  const card = samplePostcard("ben", "soup?");
  const postcard: News = { ...between("ben", "me"), type: "postcard-carried", card };
  const played = Array.from({ length: 1800 }, (_, second) =>
    playAt(second, tease(`nara-${second}`, "me", "the same joke"), wave("fox", "me"), postcard),
  );
  expect(played.flat().map(({ type }) => type)).toEqual(["postcard-carried", "tease", "wave"]);
  expect(playAt(1900, wave("fox", "me"))).toHaveLength(1);
});

test("what the user does, a person does or a friend sends is played at once, even on a calm hill", () => {
  const letter: News = {
    ...between("cleo", "me"),
    type: "letter",
    isSealed: true,
    mail: { friendKey: "key", isUnread: true },
  };
  for (const news of [wave("me", "fox"), tease("ben", "me"), letter]) {
    const { actorsAt } = createHill();
    expect(actorsAt(100, tease("fox", "me"))).toBe("fox");
    expect(actorsAt(101, wave("owl", "me"), news)).toBe(news.actor);
  }
});

test("people among themselves, and a friend who arrives, wait only for the end of the scene", () => {
  const { actorsAt } = createHill();
  actorsAt(100, tease("fox", "me"));
  expect(actorsAt(101, presence("arrival", "ben"), presence("arrival", "cleo"))).toBe("");
  expect(actorsAt(108, wave("ben", "owl"))).toBe("cleo");
  expect(actorsAt(114)).toBe("ben");
  expect(actorsAt(125)).toBe("");
});

test("a person's tease is always played, but its joke is not repeated", () => {
  const { playAt } = createHill();
  expect(playAt(100, tease("ben", "me"))).toMatchObject([{ joke: "joke of ben" }]);
  expect(playAt(200, tease("ben", "me"))).toMatchObject([{ joke: "" }]);
});

test("the reaction to what the user did does not wait for half a minute", () => {
  const { actorsAt } = createHill();
  actorsAt(100, wave("me", "fox"));
  expect(actorsAt(107, wave("fox", "me"))).toBe("fox");
});

test("after a person's tease, there is time to reply even in the first minute", () => {
  const { queue, actorsAt } = createHill();
  expect(actorsAt(1, tease("fox", "me"), tease("ben", "me"))).toBe("ben");
  expect(queue.nextAtMs()).toBeGreaterThan(16_000);
});

test("ambient news about my nara comes first, then a goodbye, then the rest", () => {
  const { actorsAt } = createHill();
  const all = [tease("fox", "owl"), presence("goodbye", "bear"), tease("cat", "me")];
  expect([actorsAt(1, ...all), actorsAt(10), actorsAt(20)]).toEqual(["cat", "bear", "fox"]);
});

test("neighbours that greet are one scene, and later greetings are left out for a minute", () => {
  const { queue, actorsAt } = createHill();
  const howdys = ["fox", "owl", "fox", "bear"].map((name) => presence("howdy", name));
  expect(actorsAt(1, ...howdys)).toBe("fox owl bear");
  expect(actorsAt(10, presence("howdy", "cat"))).toBe("");
  expect(queue.hasNewsOf("cat")).toBe(false);
  expect(actorsAt(61, presence("howdy", "cat"))).toBe("cat");
});

test("news about others expires after half a minute, and news about my nara after a minute", () => {
  const playedAt = (second: number, news: News) =>
    createHill().actorsAt(second, { ...news, atMs: 1000 });
  expect([30, 31].map((second) => playedAt(second, tease("fox", "owl")))).toEqual(["fox", ""]);
  expect([60, 61].map((second) => playedAt(second, tease("fox", "me")))).toEqual(["fox", ""]);
});

test("what a nara did before its goodbye is not played after it", () => {
  const { queue, playAt } = createHill();
  playAt(5, presence("goodbye", "fox"), { ...tease("fox", "owl"), atMs: 3000 });
  expect(playAt(15, presence("arrival", "fox"))).toMatchObject([{ type: "arrival" }]);
  expect(queue.nextAtMs()).toBeUndefined();
});
