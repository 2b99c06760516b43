import { expect, test } from "vitest";
import { profile as texts } from "../../../../locales/en/neighbours.ts";
import { profile as spanish } from "../../../../locales/es/neighbours.ts";
import { sampleView } from "../../../testing/sample-view.ts";
import { gameWith } from "../../game/game-result.ts";
import { gameSouvenir, postcardSouvenir } from "../../post/souvenir.ts";
import { sharedMemories } from "./shared-memories.ts";

const nowMs = 1e12;
const stranger = { sinceMs: 0, teases: { byMe: 0, ofMe: 0 }, postcardsPassedOn: 0, opinionOfMe: 0 };

test("the character of a nara is one sentence", () => {
  expect(texts.character({ agreeableness: 25, sociability: 25, chill: 70 })).toBe(
    "It is stubborn, shy and calm.",
  );
  expect(spanish.character({ agreeableness: 25, sociability: 25, chill: 25 })).toBe(
    "Es terco, tímido e inquieto.",
  );
});

test("two naras remember only what they did together", () => {
  expect(sharedMemories(texts, "ann", stranger, [], nowMs)).toEqual([]);
  const friend = {
    sinceMs: nowMs - 3 * 86_400_000,
    teases: { byMe: 1, ofMe: 3 },
    postcardsPassedOn: 1,
    opinionOfMe: 2.5,
  };
  expect(sharedMemories(texts, "ann", friend, [], nowMs)).toEqual([
    "Your nara has known it for at least 3 days.",
    "It has teased your nara 3 times.",
    "Your nara has teased it once.",
    "It has passed on one of your postcards.",
    "It probably likes your nara a lot.",
  ]);
});

test("games and postcards in the album count, although the nara has forgotten them", () => {
  const view = sampleView(1, nowMs);
  const game = (name: string, theirs: "rock" | "paper" | undefined) =>
    gameSouvenir({ atMs: nowMs, game: gameWith(name, "rock", theirs) }, view);
  const hops = [{ nara: "ann", stamp: "🌟", atMs: 0, signature: "" }];
  const card = { id: "1", message: "", sentAtMs: 0, homeAtMs: nowMs - 7_200_000, hops };
  const album = [
    game("ann", "paper"),
    game("ann", undefined),
    game("bob", "rock"),
    postcardSouvenir(card, view),
  ];
  expect(sharedMemories(texts, "ann", stranger, album, nowMs)).toEqual([
    "Your nara has known it for at least 2 h.",
    "Games that you began: your nara won 1, it won 1, 0 drawn.",
    "It has passed on one of your postcards.",
  ]);
});
