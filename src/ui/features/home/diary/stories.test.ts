import { expect, test } from "vitest";
import { diary as diaryTexts } from "../../../../locales/en/home.ts";
import type { TimelineEntry } from "../../../../nara/view/view.ts";
import { sampleEntry } from "../../../testing/sample-view.ts";
import { entryOf, storiesOf, timesOf } from "./stories.ts";

const nowMs = 1e12;
const said = (text: string, seconds: number, entry: Partial<TimelineEntry> = {}) => ({
  ...sampleEntry(1, "fox", nowMs + seconds * 1000),
  ...{ kind: "observation" as const, id: `${text} ${seconds}`, text, detail: "", signed: true },
  ...entry,
});
const howdy = (about: string, seconds: number) =>
  said(`${about} says howdy`, seconds, { kind: "howdy", about });
const told = (...entries: readonly TimelineEntry[]) =>
  [...storiesOf(entries, "me").values()].map((story) => [
    entryOf(diaryTexts, story, "me").text,
    timesOf(story),
  ]);

test("the howdys of several neighbours are one line, at the time of the latest", () => {
  const entries = [howdy("fox", 0), said("hm", 1), howdy("owl", 2), howdy("bear", 3)];
  expect(told(...entries)).toEqual([
    ["three neighbours say howdy", 1],
    ["hm", 1],
  ]);
  const [first, story] = [...storiesOf(entries, "me")][0]!;
  expect(first).toBe(entries[0]);
  expect(entryOf(diaryTexts, story, "me")).toMatchObject({
    detail: "fox, owl, bear",
    atMs: nowMs + 3000,
    about: "",
  });
});

test("a story whose entries are minutes apart also has the time of the earliest", () => {
  const sinceMsOf = (...entries: readonly TimelineEntry[]) =>
    [...storiesOf(entries, "me").values()].map((it) => entryOf(diaryTexts, it, "me").sinceMs);
  expect(sinceMsOf(howdy("fox", 0), howdy("owl", 200))).toEqual([nowMs]);
  expect(sinceMsOf(howdy("fox", 0), howdy("owl", 20))).toEqual([undefined]);
});

test("my own nara is not counted as a neighbour", () => {
  const arrival = (about: string) =>
    said(`${about} says hey there`, 0, { kind: "hey-there", about });
  expect(told(arrival("fox"), arrival("me"), arrival("owl"))).toEqual([
    ["two neighbours say hey there", 1],
    ["you say hey there", 1],
  ]);
});

test("a howdy of one neighbour names it, also if it comes twice", () => {
  expect(told(howdy("fox", 0), howdy("fox", 9))).toEqual([["fox says howdy", 2]]);
});

test("entries with the same text are counted, but not with another detail", () => {
  expect(told(said("hm", 0), said("hm", 1), said("hm", 2, { detail: "again" }))).toEqual([
    ["hm", 1],
    ["hm", 2],
  ]);
});

test("after five minutes, there is a new line", () => {
  expect(told(howdy("fox", 0), howdy("owl", 299), howdy("bear", 300))).toEqual([
    ["bear says howdy", 1],
    ["two neighbours say howdy", 1],
  ]);
});

test("neighbours that pass on the same postcard or wake up are one line, teases are not", () => {
  const did = (action: string, about: string, target: string) =>
    said(`${about} ${action} ${target}`, 0, { kind: "social", action, about, target });
  const woke = (about: string) => said(`${about} woke up`, 0, { action: "restart", about });
  expect(
    told(
      ...[did("journey-pass", "fox", "me"), did("journey-pass", "bear", "me")],
      ...[did("journey-pass", "bear", "owl"), woke("fox"), woke("owl")],
      ...[did("tease", "fox", "owl"), did("tease", "bear", "owl")],
    ),
  ).toEqual([
    ["bear tease owl", 1],
    ["fox tease owl", 1],
    ["two neighbours woke up again", 1],
    ["bear journey-pass owl", 1],
    ["two neighbours passed on your postcard", 1],
  ]);
});

const social = (action: string, actor: string, target: string, seconds = 0, detail = "") =>
  said(`${actor} ${action} ${target}`, seconds, {
    ...{ kind: "social", action, actor, target, detail },
    about: action === "journey-complete" ? target : actor,
  });

test("my own nara is always called you", () => {
  expect(told(social("tease", "me", "fox"), social("wave", "fox", "me"))).toEqual([
    ["fox waves at you", 1],
    ["you tease fox", 1],
  ]);
});

test("a postcard that has returned is one line, and a later one has its own", () => {
  expect(
    told(
      ...[social("journey-pass", "fox", "me", 0), social("journey-pass", "owl", "me", 1)],
      social("journey-complete", "fox", "me", 2, "fox noticed it"),
      social("journey-complete", "me", "me", 3),
      social("journey-pass", "owl", "me", 900),
    ),
  ).toEqual([
    ["owl passed on your postcard", 1],
    ["your postcard has returned", 1],
  ]);
});
