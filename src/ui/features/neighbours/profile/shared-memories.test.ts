import { expect, test } from "vitest";
import { profile as profileTexts } from "../../../../locales/en/neighbours.ts";
import { profile } from "../../../../locales/es/neighbours.ts";
import type { AcquaintanceView } from "../../../../nara/view/view.ts";
import { handIcons } from "../../../../worker/protocol.ts";
import { sampleView } from "../../../testing/sample-view.ts";
import { gameSouvenir, postcardSouvenir } from "../../post/album/souvenir.ts";
import {
  earliestMeetingMs,
  postcardsWith,
  scoreAgainst,
  sharedMemories,
} from "./shared-memories.ts";

const stranger: AcquaintanceView = {
  sinceMs: 0,
  teases: { byMe: 0, ofMe: 0 },
  postcardsPassedOn: 0,
  opinionOfMe: 0,
};

const noCards = { mine: 0, its: 0, answered: 0, answersToMe: 0 };

const textsOf = (...parts: Parameters<typeof sharedMemories>): readonly string[] =>
  sharedMemories(...parts).map(({ text }) => text);

test("the character of a nara is one sentence", () => {
  expect(profileTexts.character({ agreeableness: 25, sociability: 25, chill: 70 })).toBe(
    "It is stubborn, shy and calm.",
  );
  expect(profile.character({ agreeableness: 25, sociability: 25, chill: 25 })).toBe(
    "Es terco, tímido e inquieto.",
  );
});

test("two naras remember only what they did together", () => {
  expect(textsOf(profileTexts, stranger, undefined, noCards, 1e12)).toEqual([]);
  const friend: AcquaintanceView = {
    ...stranger,
    sinceMs: 1e12 - 3 * 86_400_000,
    teases: { byMe: 1, ofMe: 3 },
    postcardsPassedOn: 1,
    opinionOfMe: 2.5,
  };
  expect(textsOf(profileTexts, friend, { won: 2, lost: 0, drawn: 1 }, noCards, 1e12)).toEqual([
    "Your nara has known it for at least 3 days.",
    "Your nara has teased it once, and it has teased your nara 3 times.",
    "Games: your nara won 2, it won 0, 1 drawn.",
    "It has passed on one of your postcards.",
    "It probably likes your nara a lot.",
  ]);
});

test("games in the album count, although the nara has forgotten them", () => {
  const game = (about: string, action: string) =>
    gameSouvenir(
      {
        ...{ id: "", kind: "game", atMs: 0, icon: handIcons.rock, text: "", detail: "" },
        ...{ about, action, signed: true, isEvent: false, isMine: true },
      },
      sampleView(1, 1e12),
    );
  const album = [game("ann", "lost"), game("ann", "forfeited"), game("bob", "drawn")];
  expect(scoreAgainst("ann", album, undefined)).toEqual({ won: 1, lost: 1, drawn: 0 });
  expect(scoreAgainst("cy", album, undefined)).toBeUndefined();
  const sinceStart = { won: 3, lost: 0, drawn: 0 };
  expect(scoreAgainst("ann", album, sinceStart)).toEqual(sinceStart);
});

test("two naras know each other since their first game, howdy or postcard, although these are no events", () => {
  const line = (about: string, atMs: number) => ({ about, atMs, isEvent: false, isMine: true });
  const card = { id: "", from: "ann", message: "", atMs: 2000, answer: "", hops: [] };
  const timeline = [line("bob", 1000), line("ann", 3000)];
  expect(earliestMeetingMs("ann", 4000, [], { carriedCards: [] }, timeline)).toBe(3000);
  expect(earliestMeetingMs("ann", 0, [], { carriedCards: [card] }, timeline)).toBe(2000);
  expect(earliestMeetingMs("cy", 0, [], { carriedCards: [card] }, timeline)).toBe(0);
});

test("an acquaintance of less than a minute is not mentioned", () => {
  expect(textsOf(profileTexts, { ...stranger, sinceMs: 1e12 }, undefined, noCards, 1e12)).toEqual(
    [],
  );
});

test("postcards count by their signatures, although the nara remembers no event about them", () => {
  const card = (id: string, carrier: string) => ({
    ...{ id, message: "", sentAtMs: 0, homeAtMs: 0, atMs: 0 },
    hops: [{ nara: carrier, stamp: "🌟", atMs: 0, signature: "" }],
  });
  const home = [card("1", "ann"), card("2", "bob")];
  const album = [card("0", "ann"), ...home].map((one) => postcardSouvenir(one, sampleView(1, 0)));
  const carriedCards = [
    { ...card("3", "me"), from: "ann", answer: "🌟" },
    { ...card("4", "me"), from: "ann", answer: "" },
    { ...card("5", "me"), from: "bob", answer: "" },
  ];
  const cards = postcardsWith("ann", album, { home, carriedCards }, [], "me");
  expect(textsOf(profileTexts, { ...stranger, postcardsPassedOn: 1 }, undefined, cards, 0)).toEqual(
    [
      "It has passed on 2 of your postcards.",
      "Your nara has passed on 2 of its postcards, and you answered one with a stamp.",
    ],
  );
});

test("an answer in the diary counts, although the nara has forgotten the postcard", () => {
  const answers = ["ann", "bob"].map((target) => ({ action: "stamp", actor: "me", target }));
  const cards = postcardsWith("ann", [], { home: [], carriedCards: [] }, answers, "me");
  expect(cards).toEqual({ mine: 0, its: 1, answered: 1, answersToMe: 0 });
});

test("the stamps with which a neighbour has answered my postcards count", () => {
  const answers = [
    { action: "stamp", actor: "ann", target: "me" },
    { action: "stamp", actor: "ann", target: "bob" },
    { action: "stamp", actor: "bob", target: "ann" },
    { action: "wave", actor: "ann", target: "me" },
  ];
  const cards = postcardsWith("ann", [], { home: [], carriedCards: [] }, answers, "me");
  expect(textsOf(profileTexts, stranger, undefined, cards, 0)).toEqual([
    "It has sent you one stamp as an answer to a postcard.",
  ]);
});
