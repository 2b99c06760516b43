import { expect, test } from "vitest";
import { jokeTexts } from "./texts/en/jokes.ts";
import { jokes as spanish } from "./texts/es/jokes.ts";
import { withJoke } from "./with-joke.ts";

test("the topic of a tease becomes a joke, and all other details stay as they are", () => {
  expect(withJoke(jokeTexts, { action: "tease", detail: "soup" })).toBe(jokeTexts.about.soup);
  expect(withJoke(jokeTexts, { action: "tease", detail: "toString" })).toBe("toString");
  expect(withJoke(jokeTexts, { action: "journey-pass", detail: "soup" })).toBe("soup");
});

test("a joke is short enough to be read during its scene", () => {
  const jokes = [jokeTexts, spanish].flatMap(({ about }) => Object.values(about));
  expect(jokes.filter((joke) => joke.split(" ").length > 12)).toEqual([]);
});
