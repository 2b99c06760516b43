import { expect, test } from "vitest";
import { compareHands } from "../../../app/base/hands.ts";
import { createGameItem, createPostcardItem } from "../../../app/view/album-items.ts";
import { profile as texts } from "../../../locales/en/views/neighbours.ts";
import { profile as spanish } from "../../../locales/es/views/neighbours.ts";
import { sampleView } from "../../testing/sample-view.ts";
import { describeSharedHistory } from "./shared-history.ts";

const nowMs = 1e12;
const stranger = { sinceMs: 0, teases: { byMe: 0, ofMe: 0 }, postcardsPassedOn: 0, opinionOfMe: 0 };

test("the personality of a nara is described in one sentence", () => {
  expect(texts.character({ agreeableness: 25, sociability: 25, chill: 70 })).toBe(
    "It's stubborn, shy and calm.",
  );
  expect(spanish.character({ agreeableness: 25, sociability: 25, chill: 25 })).toBe(
    "Es de ideas fijas, de pocas palabras e impaciente.",
  );
});

test("the shared history lists only interactions that have happened", () => {
  expect(describeSharedHistory(texts, "ann", stranger, [], nowMs)).toEqual([]);
  const friend = {
    sinceMs: nowMs - 3 * 86_400_000,
    teases: { byMe: 1, ofMe: 3 },
    postcardsPassedOn: 1,
    opinionOfMe: 2.5,
  };
  expect(describeSharedHistory(texts, "ann", friend, [], nowMs)).toEqual([
    "You've known each other for at least 3 days.",
    "It's teased you 3 times.",
    "You've teased it once.",
    "It's passed on one of your postcards.",
    "It seems very fond of you.",
  ]);
});

test("games and postcards in the album count even if the nara has forgotten them", () => {
  const view = sampleView(1, nowMs);
  const game = (name: string, theirs: "rock" | "paper" | undefined) =>
    createGameItem(
      {
        atMs: nowMs,
        game: {
          name,
          mine: "rock",
          theirs,
          outcome: theirs ? compareHands("rock", theirs) : "forfeited",
        },
      },
      view,
    );
  const hops = [{ nara: "ann", stamp: "🌟", atMs: 0, signature: "" }];
  const card = { id: "1", message: "", sentAtMs: 0, homeAtMs: nowMs - 7_200_000, hops };
  const album = [
    game("ann", "paper"),
    game("ann", undefined),
    game("bob", "rock"),
    createPostcardItem(card, view),
  ];
  expect(describeSharedHistory(texts, "ann", stranger, album, nowMs)).toEqual([
    "You've known each other for at least 2 h.",
    "Games: you've won 1, lost 1 and drawn 0.",
    "It's passed on one of your postcards.",
  ]);
});
