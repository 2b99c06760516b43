import { expect, test } from "vitest";
import * as englishLines from "../../locales/en/resident-lines.ts";
import * as englishScene from "../../locales/en/scene.ts";
import * as spanishLines from "../../locales/es/resident-lines.ts";
import * as spanishScene from "../../locales/es/scene.ts";
import { jokeKeyOfReason } from "../../nara/events/social-reasons.ts";
import { withJoke } from "./with-joke.ts";

const jokeTexts = { ...englishScene.jokes, about: englishLines.jokes };
const spanish = { ...spanishScene.jokes, about: spanishLines.jokes };

test("the topic of a tease becomes a joke, and all other details stay as they are", () => {
  expect(withJoke(jokeTexts, { action: "tease", detail: "soup" })).toBe(jokeTexts.about.soup);
  expect(withJoke(jokeTexts, { action: "tease", detail: "toString" })).toBe("toString");
  expect(withJoke(jokeTexts, { action: "journey-pass", detail: "soup" })).toBe("soup");
});

test("a joke is short enough to be read during its scene", () => {
  const jokes = [jokeTexts, spanish].flatMap(({ about, plain }) => [
    ...Object.values(about),
    ...plain,
  ]);
  expect(jokes.filter((joke) => joke.split(" ").length > 12)).toEqual([]);
});

test("the ids of plain teases lead to all plain jokes, in each language", () => {
  const ids = Array.from({ length: 400 }, (_, at) =>
    at.toString(16).padStart(8, "0").padEnd(32, "f"),
  );
  for (const jokes of [jokeTexts, spanish]) {
    const told = ids.map((id) =>
      withJoke(jokes, { action: "tease", detail: jokeKeyOfReason("random", id) ?? "" }),
    );
    expect(new Set(told)).toEqual(new Set(jokes.plain));
  }
});
