import { expect, test } from "vitest";
import { games as gameTexts, interactionResults as texts } from "../../locales/en/friends.ts";
import { jokes as jokeTexts } from "../../locales/en/scene.ts";
import { asShownName } from "../../shared/display-name.ts";
import { gameResult, teaseResult } from "./action-results.ts";

const teased = { id: "0", actor: "me", target: "fox", reason: "hey, fox", isStored: true };

test("the result of a tease names the route by which it was delivered", () => {
  expect(
    String(teaseResult(texts, jokeTexts, { ...teased, route: "direct" }, "fox", asShownName)),
  ).toBe("“hey, fox”, you whisper to fox.");
  expect(
    String(
      teaseResult(
        texts,
        jokeTexts,
        { ...teased, route: "direct", isStored: false },
        "fox",
        asShownName,
      ),
    ),
  ).toBe("“hey, fox”, you whisper to fox. In one ear and out the other.");
  expect(
    String(teaseResult(texts, jokeTexts, { ...teased, route: "plaza" }, "fox", asShownName)),
  ).toBe("“hey, fox”, you call out to fox.");
  expect(
    String(teaseResult(texts, jokeTexts, { ...teased, route: "zine" }, "fox", asShownName)),
  ).toMatch(/neighbours will pass it on/);
});

test("the result of a plain tease contains its joke", () => {
  const plain = { ...teased, reason: "random", route: "direct" } as const;
  expect(String(teaseResult(texts, jokeTexts, plain, "fox", asShownName))).toContain(
    jokeTexts.plain[0],
  );
});

test("the result says what the winning hand does", () => {
  const won = { name: "bob", mine: "rock", theirs: "scissors", outcome: "won" } as const;
  expect(String(gameResult(gameTexts, won, asShownName))).toContain(
    "Your rock blunts bob's scissors.",
  );
  const lost = { ...won, mine: "rock", theirs: "paper", outcome: "lost" } as const;
  expect(String(gameResult(gameTexts, lost, asShownName))).toContain(
    "bob's paper wraps your rock.",
  );
  const drawn = { ...won, theirs: "rock", outcome: "drawn" } as const;
  expect(String(gameResult(gameTexts, drawn, asShownName))).toBe(
    "You both chose rock. Great minds think alike.",
  );
});

test("a neighbour that does not show its hand loses", () => {
  const played = { name: "bob", mine: "rock", theirs: undefined, outcome: "forfeited" } as const;
  expect(String(gameResult(gameTexts, played, asShownName))).toBe(
    "bob never showed its hand, so you win.",
  );
});

test("the score between friends names the leader first", () => {
  const standing = (won: number, lost: number) =>
    String(gameTexts.standing(asShownName("Ben"), { won, lost, drawn: 1 }));
  expect([standing(3, 2), standing(2, 3), standing(1, 1)]).toEqual([
    "You lead 3–2.",
    "Ben leads 3–2.",
    "It's 1–1.",
  ]);
});

test("a tease for a sleeper is said to be left only once a neighbour has stored it", () => {
  const textOf = (isStored: boolean) =>
    String(
      teaseResult(
        texts,
        jokeTexts,
        { ...teased, route: "neighbour", isStored },
        "fox",
        asShownName,
      ),
    );
  expect(textOf(true)).toContain("A neighbour is keeping it");
  expect(textOf(false)).toContain("fox may never hear it");
});
