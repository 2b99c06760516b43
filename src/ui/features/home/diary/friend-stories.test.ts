import { expect, test } from "vitest";
import * as english from "../../../../locales/en/index.ts";
import type { FriendsView } from "../../../../nara/view/view.ts";
import { sampleFriend } from "../../../testing/sample-friends.ts";
import { sampleNeighbour } from "../../../testing/sample-view.ts";
import { friendStoriesOf } from "./friend-stories.ts";

const ben = { ...sampleNeighbour(1, 0), name: "ben" };
const told = (friends: Partial<FriendsView>) =>
  friendStoriesOf(
    { ...english, language: "en" },
    { all: [], news: [], pats: [], ...friends },
    "me",
  ).map(
    ({ text, detail, link, isWaiting }) =>
      `${text}: ${detail} → ${link.view}${isWaiting ? " (waits)" : ""}`,
  );

test("letters of one friend are one row, and a tease has its joke", () => {
  const deeds = [
    { type: "letter" },
    { type: "letter" },
    { type: "tease", text: "singing" },
  ] as const;
  expect(told(sampleFriend(ben, deeds))).toEqual([
    "ben has written to you: sealed, only you can read it → letters (waits)",
    "ben teases you: “lovely song. is it over?” → nara",
  ]);
});

test("a game waits for my hand, and then tells only its end", () => {
  const game = { id: "game", atMs: 0 };
  const challenge = { type: "move", text: "game", state: "read" } as const;
  expect(told(sampleFriend(ben, [challenge], { game: { ...game, is: "my turn" } }))).toEqual([
    "ben has chosen a hand: your turn → game (waits)",
  ]);
  const over = { ...game, is: "over", mine: "rock", theirs: "paper", outcome: "lost" } as const;
  expect(
    told(sampleFriend(ben, [challenge, { type: "move", text: "game" }], { lastResult: over })),
  ).toEqual(["a game with ben: rock against paper: a loss → game"]);
});

test("the pats of one day are added up", () => {
  const pats = [1, 2].map((count) => ({ atMs: count, count, isRead: false }));
  expect(told({ pats })).toEqual([expect.stringMatching(/^Three visitors patted you/)]);
});
