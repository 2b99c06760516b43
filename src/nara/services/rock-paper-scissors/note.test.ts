import { expect, test } from "vitest";
import { english } from "../../base/texts.ts";
import { gameNote } from "./note.ts";

test("the diary says who showed which hand", () => {
  const game = { name: "fox", mine: "rock" } as const;
  const detail = (played: Pick<Parameters<typeof gameNote>[0], "theirs" | "outcome">) =>
    gameNote({ ...game, ...played }).words(english).detail;
  expect(detail({ theirs: "paper", outcome: "lost" })).toBe("rock against paper: a loss");
  expect(detail({ theirs: "scissors", outcome: "won" })).toBe("rock against scissors: a win");
  expect(detail({ theirs: "rock", outcome: "drawn" })).toBe("rock against rock: a draw");
  expect(detail({ theirs: undefined, outcome: "forfeited" })).toBe(
    "rock against nothing: it gave up",
  );
});
