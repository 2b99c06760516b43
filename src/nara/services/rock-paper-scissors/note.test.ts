import { expect, test } from "vitest";
import { english } from "../../base/texts.ts";
import { gameNote } from "./note.ts";

test("the diary says who showed which hand", () => {
  const game = { name: "fox", mine: "rock" } as const;
  const detail = (played: Pick<Parameters<typeof gameNote>[0], "theirs" | "outcome">) =>
    gameNote({ ...game, ...played }).words(english).detail;
  expect(detail({ theirs: "paper", outcome: "lost" })).toBe(
    "you showed rock, it showed paper: it won",
  );
  expect(detail({ theirs: "scissors", outcome: "won" })).toBe(
    "you showed rock, it showed scissors: you won",
  );
  expect(detail({ theirs: "rock", outcome: "drawn" })).toBe(
    "you showed rock, it showed rock: a draw",
  );
  expect(detail({ theirs: undefined, outcome: "forfeited" })).toBe(
    "you showed rock, it showed nothing: it gave up",
  );
});
