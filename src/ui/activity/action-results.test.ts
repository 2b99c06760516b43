import { expect, test } from "vitest";
import { games as gameTexts, interactionResults as texts } from "../../locales/en/neighbours.ts";
import { jokes as jokeTexts } from "../../locales/en/scene.ts";
import { gameResult, teaseResult } from "./action-results.ts";

const teased = { id: "0", actor: "me", target: "fox", reason: "hey, fox", isStored: true };

test("the result of a tease names the route by which it was delivered", () => {
  expect(teaseResult(texts, jokeTexts, { ...teased, route: "direct" }, "fox")).toBe(
    "“hey, fox”, you whisper to fox.",
  );
  expect(
    teaseResult(texts, jokeTexts, { ...teased, route: "direct", isStored: false }, "fox"),
  ).toBe("“hey, fox”, you whisper to fox. In one ear and out the other.");
  expect(teaseResult(texts, jokeTexts, { ...teased, route: "plaza" }, "fox")).toBe(
    "“hey, fox”, you call out to fox.",
  );
  expect(teaseResult(texts, jokeTexts, { ...teased, route: "zine" }, "fox")).toMatch(
    /neighbours will pass it on/,
  );
});

test("the result of a plain tease contains its joke", () => {
  const plain = { ...teased, reason: "random", route: "direct" } as const;
  expect(teaseResult(texts, jokeTexts, plain, "fox")).toContain(jokeTexts.plain[0]);
});

test("the result says what the winning hand does", () => {
  const won = { name: "bob", mine: "rock", theirs: "scissors", outcome: "won" } as const;
  expect(gameResult(gameTexts, won)).toContain("Your rock blunts bob's scissors.");
  const lost = { ...won, mine: "rock", theirs: "paper", outcome: "lost" } as const;
  expect(gameResult(gameTexts, lost)).toContain("bob's paper wraps your rock.");
  const drawn = { ...won, theirs: "rock", outcome: "drawn" } as const;
  expect(gameResult(gameTexts, drawn)).toBe("You both chose rock. Great minds think alike.");
});

test("a neighbour that does not show its hand loses", () => {
  const played = { name: "bob", mine: "rock", theirs: undefined, outcome: "forfeited" } as const;
  expect(gameResult(gameTexts, played)).toBe("bob never showed its hand, so you win.");
});

test("the score between friends names the leader first", () => {
  const standing = (won: number, lost: number) =>
    gameTexts.standing("Ben", { won, lost, drawn: 1 });
  expect([standing(3, 2), standing(2, 3), standing(1, 1)]).toEqual([
    "You lead 3–2.",
    "Ben leads 3–2.",
    "It's 1–1.",
  ]);
});
