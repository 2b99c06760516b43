import { expect, test } from "vitest";
import { diary as diaryTexts } from "../../../../locales/en/home.ts";
import { isEventKindName } from "../../../../nara/events/event-kinds.ts";
import type { TimelineEntry } from "../../../../nara/view/view.ts";
import { sampleEntry } from "../../../testing/sample-view.ts";
import { diaryOf } from "./diary.ts";
import { postcardEntries, withPostcards } from "./postcard-entries.ts";
import { entryOf, timesOf } from "./stories.ts";

const noon = new Date(2026, 5, 10, 12).getTime();
const hour = 3_600_000;
let entries = 0;
const entry = (
  hoursAgo: number,
  kind: TimelineEntry["kind"],
  about: string,
  text: string,
  isMine = false,
) => {
  entries += 1;
  const atMs = noon - hoursAgo * hour;
  return {
    ...sampleEntry(0, about, atMs),
    id: `e${entries}`,
    kind,
    text,
    detail: "",
    signed: true,
    isEvent: isEventKindName(kind),
    isMine,
  };
};
const told = (...timeline: readonly TimelineEntry[]) =>
  diaryOf(diaryTexts, timeline, "me", noon).map(({ title, stories }) => [
    title,
    ...[...stories.values()].map((story) => entryOf(diaryTexts, story, "me").text),
  ]);

test("the latest day is first, and so is the latest story of each day", () => {
  expect(
    told(
      entry(60, "chau", "owl", "owl says chau"),
      entry(21, "social", "owl", "owl teases fox"),
      entry(20, "social", "owl", "owl teases me", true),
      entry(3, "met", "fox", "you meet fox", true),
      entry(2, "social", "owl", "owl teases fox"),
      entry(1, "observation", "me", "me woke up again", true),
      entry(1, "social", "fox", "fox teases owl-who-knows-me"),
    ),
  ).toEqual([
    ["Today", "fox teases owl-who-knows-me", "me woke up again", "owl teases fox", "you meet fox"],
    ["Yesterday", "owl teases me", "owl teases fox"],
    ["Monday 8 June", "owl says chau"],
  ]);
});

test("what several neighbours do on one day is one story", () => {
  const howdy = (hoursAgo: number, name: string) =>
    entry(hoursAgo, "howdy", name, `${name} says howdy`);
  expect(told(howdy(9, "fox"), howdy(5, "owl"), howdy(1, "bear"))).toEqual([
    ["Today", "three neighbours say howdy"],
  ]);
});

test("a day has a few stories only, and keeps those about my nara", () => {
  const mine = entry(2, "social", "owl", "owl teases me", true);
  const many = Array.from({ length: 30 }, (_, at) =>
    entry(1, "observation", `fox-${at}`, `fox-${at} is missing`),
  );
  const [today] = told(mine, ...many);
  expect(today).toHaveLength(1 + 8);
  expect(today?.at(-1)).toBe("owl teases me");
});

test("events that only tell who is online give way to other events, even if they are about my nara", () => {
  const stories = Array.from({ length: 8 }, (_, at) =>
    entry(2, at === 0 ? "checkpoint" : "social", "fox", `story ${at}`),
  );
  const routine = (["hey-there", "chau", "observation", "ping", "seen"] as const).map((kind) =>
    entry(1, kind, "owl", kind, true),
  );
  expect(told(...stories, ...routine)).toEqual(told(...stories));
});

const card = { message: "hello", hops: [], sentAtMs: 0, answer: "" };
const cards = postcardEntries(
  {
    home: [{ ...card, id: "mine", homeAtMs: noon - 3 * hour }],
    carriedCards: [{ ...card, id: "theirs", from: "owl", atMs: noon - hour }],
  },
  "me",
);

test("postcards that returned or that my nara stamped are told once, with or without their events", () => {
  const step = (hoursAgo: number, action: string, about: string, target: string) => ({
    ...entry(hoursAgo, "social", about, `${action} of ${target}`, about === "me"),
    ...{ action, actor: "me", target },
  });
  const postcards = ["you pass on owl's postcard", "your postcard has returned"];
  expect(told(...withPostcards([], cards))).toEqual([["Today", ...postcards]]);
  const events = [
    step(3, "journey-complete", "me", "me"),
    step(1, "journey-pass", "me", "owl"),
    step(0.99, "journey-complete", "owl", "owl"),
  ];
  expect(told(...withPostcards(events, cards))).toEqual([["Today", ...postcards]]);
});

test("the diary does not name my nara as the one that noticed something", () => {
  const left = {
    ...entry(1, "social", "owl", "owl has left"),
    ...{ action: "offline", actor: "me", target: "owl", detail: "me noticed it" },
  };
  const story = { latest: left, sinceMs: left.atMs, naras: ["owl"], times: 1 };
  expect(entryOf(diaryTexts, story, "me").detail).toBe("you noticed it");
});

test("later stories do not displace a postcard of my nara", () => {
  const waves = Array.from({ length: 9 }, (_, at) => entry(2, "social", "fox", `wave ${at}`, true));
  expect(told(...withPostcards(waves, cards))[0]).toContain("your postcard has returned");
});

const game = (hoursAgo: number, name: string, isChallenger: boolean) => ({
  ...entry(hoursAgo, "game", name, `you win against ${name}`, true),
  isChallenger,
});

test("later routine does not displace what the person did, or rare things", () => {
  const tease = (actor: string, target: string) => ({
    ...entry(3, "social", actor, "", true),
    ...{ action: "tease", actor, target },
  });
  const checkpoint = { ...entry(3, "checkpoint", "me", "agreed", true), target: "me" };
  const routine = Array.from({ length: 9 }, (_, at) => entry(1, "trend", "", `trend ${at}`, true));
  expect(
    told(tease("me", "owl"), tease("fox", "me"), game(3, "elk", true), checkpoint, ...routine)[0],
  ).toEqual(
    expect.arrayContaining([
      "you tease owl",
      "fox teases you",
      "you win against elk",
      "your neighbours agreed how long your nara has been awake",
    ]),
  );
});

test("the deeds of my nara do not displace all that others did to it, least of all other people", () => {
  const tease = (hoursAgo: number, actor: string, target: string) => ({
    ...entry(hoursAgo, "social", actor, `${actor} teases ${target}`, true),
    ...{ action: "tease", actor, target },
  });
  const later = ["a", "b", "c", "d", "e", "f", "g", "h", "i"].flatMap((name) => [
    tease(2, `resident-${name}`, "me"),
    tease(1, "me", `resident-${name}`),
  ]);
  const mayBePerson = (name: string): boolean => name === "visitor";
  const [day] = diaryOf(diaryTexts, [tease(3, "visitor", "me"), ...later], "me", noon, {
    mayBePerson,
  });
  const actors = [...(day?.stories.keys() ?? [])].map(({ actor }) => actor);
  expect(actors).toEqual(expect.arrayContaining(["visitor", "me", "resident-i"]));
});

test("the postcards that my nara carried are one story, and so are the games that others began", () => {
  const carriedCards = ["owl", "fox", "owl"].map((from, at) => ({
    ...card,
    ...{ id: `card ${at}`, from, atMs: noon - hour },
  }));
  const games = [game(4, "elk", true), game(3, "elk", false), game(2, "elk", false)];
  const all = withPostcards(games, postcardEntries({ home: [], carriedCards }, "me"));
  const stories = [...(diaryOf(diaryTexts, all, "me", noon)[0]?.stories.values() ?? [])];
  expect(stories.map((story) => entryOf(diaryTexts, story, "me"))).toMatchObject([
    { text: "you pass on three postcards", detail: "owl, fox" },
    { text: "your nara accepts two games", detail: "elk" },
    { text: "you win against elk" },
  ]);
  expect(stories.map(timesOf)).toEqual([1, 1, 1]);
});
