import { expect, test } from "vitest";
import { games as gameTexts } from "../../../locales/en/neighbours.ts";
import { gameResult } from "./game-result.ts";

test("the result says what the winning hand does", () => {
  const won = { name: "bob", mine: "rock", theirs: "scissors", outcome: "won" } as const;
  expect(gameResult(gameTexts, won)).toContain("your rock blunts the scissors of bob");
  const lost = { ...won, mine: "rock", theirs: "paper", outcome: "lost" } as const;
  expect(gameResult(gameTexts, lost)).toContain("the paper of bob wraps your rock");
  const drawn = { ...won, theirs: "rock", outcome: "drawn" } as const;
  expect(gameResult(gameTexts, drawn)).toBe("rock and rock: you two think alike.");
});

test("a neighbour that does not show its hand loses", () => {
  const played = { name: "bob", mine: "rock", theirs: undefined, outcome: "forfeited" } as const;
  expect(gameResult(gameTexts, played)).toBe(
    "bob did not open the hand it had sealed. the game is yours.",
  );
});

test("the score counts games since the start", () => {
  expect(gameTexts.score({ won: 0, lost: 0, drawn: 0 })).toBe("No games since your nara started.");
  expect(gameTexts.score({ won: 2, lost: 1, drawn: 0 })).toBe(
    "Against all neighbours, since your nara started: 2 won, 1 lost, 0 drawn.",
  );
});
