import { expect, test } from "vitest";
import { createSceneQueue } from "./scene-queue.ts";
import type { News } from "./scenes.ts";

const startMs = 1e12;
const news = (name: News["name"], actor: string, target = "", atMs = startMs): News => ({
  ...{ name, actor, target, atMs },
  ...{
    isMine: name === "howdy" || name === "game won" || target === "me",
    eventId: "",
    words: "",
    icon: "",
  },
});
const actors = (crowd: readonly News[] | undefined) => crowd?.map(({ actor }) => actor);

test("what concerns my nara is played first, also if it came later", () => {
  const queue = createSceneQueue("me", () => 6);
  queue.add(news("social tease", "fox", "owl"));
  queue.add(news("social tease", "bear", "me"));
  expect(actors(queue.next(startMs))).toEqual(["bear"]);
});

test("news that the person waits for ends a scene of my nara, and comes before other news", () => {
  const queue = createSceneQueue("me", () => 6);
  queue.add(news("game won", "fox"));
  queue.next(startMs);
  queue.add(news("social tease", "bear", "me"));
  queue.add(news("game won", "owl"), true);
  expect(actors(queue.next(startMs + 1))).toEqual(["owl"]);
  expect(queue.next(startMs + 2)).toBeUndefined();
});

test("the next scene waits for the end of the last one, and for a pause", () => {
  const queue = createSceneQueue("me", () => 6);
  queue.add(news("social tease", "fox", "me"));
  queue.add(news("social tease", "owl", "me"));
  expect(actors(queue.next(startMs))).toEqual(["fox"]);
  const nextAtMs = queue.nextAtMs() ?? 0;
  expect(nextAtMs).toBeGreaterThan(startMs + 6000);
  expect(queue.next(nextAtMs - 1)).toBeUndefined();
  expect(actors(queue.next(nextAtMs))).toEqual(["owl"]);
  expect(queue.nextAtMs()).toBeUndefined();
});

test("a tease of my nara ends a scene about others at once, but no scene about my nara", () => {
  const queue = createSceneQueue("me", () => 6);
  queue.add(news("social tease", "fox", "owl"));
  expect(actors(queue.next(startMs))).toEqual(["fox"]);
  queue.add(news("social tease", "bear", "me"));
  queue.add(news("social tease", "cat", "me"));
  expect(actors(queue.next(startMs + 500))).toEqual(["bear"]);
  expect(queue.next(startMs + 1000)).toBeUndefined();
});

test("several neighbours that greet are one scene, and each takes part once", () => {
  const queue = createSceneQueue("me", () => 6);
  for (const name of ["fox", "owl", "fox", "bear"]) queue.add(news("howdy", name));
  queue.add(news("game won", "fox"));
  expect(actors(queue.next(startMs))).toEqual(["fox", "owl", "bear"]);
  expect(actors(queue.next(queue.nextAtMs() ?? 0))).toEqual(["fox"]);
  expect(queue.nextAtMs()).toBeUndefined();
});

test("greetings are played once a minute", () => {
  const queue = createSceneQueue("me", () => 6);
  const greetedAfter = (ms: number, name: string) => {
    queue.add(news("howdy", name, "", startMs + ms));
    return actors(queue.next(startMs + ms));
  };
  expect(greetedAfter(0, "fox")).toEqual(["fox"]);
  expect(greetedAfter(10_000, "owl")).toBeUndefined();
  expect(queue.hasNewsOf("owl")).toBe(false);
  expect(greetedAfter(60_000, "bear")).toEqual(["bear"]);
});

test("news that waited for a minute is skipped", () => {
  const queue = createSceneQueue("me", () => 6);
  queue.add(news("howdy", "fox"));
  expect(queue.next(startMs + 60_000)).toBeUndefined();
  expect(queue.nextAtMs()).toBeUndefined();
});

test("what a nara did before its goodbye is not played after it", () => {
  const queue = createSceneQueue("me", () => 6);
  queue.add(news("chau", "fox"));
  queue.add(news("social tease", "fox", "owl", startMs - 2000));
  expect(actors(queue.next(startMs))).toEqual(["fox"]);
  queue.add(news("social wave", "owl", "fox", startMs - 1000));
  queue.add(news("hey-there", "fox", "", startMs + 1000));
  expect(queue.next(startMs + 10_000)).toMatchObject([{ name: "hey-there" }]);
  expect(queue.nextAtMs()).toBeUndefined();
});

test("after a tease of a person, there is time to reply before residents are shown again", () => {
  const queue = createSceneQueue(
    "me",
    () => 6,
    (name) => name === "owl",
  );
  queue.add(news("social tease", "fox", "me"));
  queue.add(news("social tease", "owl", "me"));
  expect(actors(queue.next(startMs))).toEqual(["owl"]);
  expect(queue.nextAtMs()).toBeGreaterThan(startMs + 15_000);

  queue.add(news("social wave", "owl", "me"));
  expect(actors(queue.next(startMs + 8000))).toEqual(["owl"]);
  queue.add(news("social wave", "me", "owl"), true);
  expect(actors(queue.next(startMs + 9000))).toEqual(["me"]);
  expect(actors(queue.next(startMs + 16_000))).toEqual(["fox"]);
});

test("news about others is skipped after half a minute, but not news about my nara", () => {
  const queue = createSceneQueue("me", () => 6);
  queue.add(news("social tease", "fox", "owl"));
  queue.add(news("game won", "bear"));
  expect(actors(queue.next(startMs + 30_000))).toEqual(["bear"]);
  expect(queue.nextAtMs()).toBeUndefined();
});

test("a goodbye comes before other news about neighbours, and after news about my nara", () => {
  const queue = createSceneQueue("me", () => 6);
  queue.add(news("social tease", "fox", "owl"));
  queue.add(news("chau", "bear"));
  queue.add(news("game won", "cat"));
  expect(actors(queue.next(startMs))).toEqual(["cat"]);
  expect(actors(queue.next(queue.nextAtMs() ?? 0))).toEqual(["bear"]);
});
