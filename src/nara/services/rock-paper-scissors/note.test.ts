import { expect, test } from "vitest";
import { english } from "../../texts/texts.ts";
import { gameNote } from "./note.ts";

test("the diary names the hand that won first, then who showed it", () => {
  const game = { name: "fox", mine: "rock" } as const;
  const detail = (played: Pick<Parameters<typeof gameNote>[0], "theirs" | "outcome">) =>
    gameNote({ ...game, ...played }).words(english).detail;
  expect(detail({ theirs: "paper", outcome: "lost" })).toBe("paper against rock: it won");
  expect(detail({ theirs: "scissors", outcome: "won" })).toBe("rock against scissors: you won");
  expect(detail({ theirs: "rock", outcome: "drawn" })).toBe("rock against rock: a draw");
  expect(detail({ theirs: undefined, outcome: "forfeited" })).toBe(
    "rock against no hand: it gave up",
  );
});
