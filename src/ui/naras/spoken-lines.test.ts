import { expect, test } from "vitest";
import { characters } from "../../app/base/characters.ts";
import * as english from "../../locales/en/resident-lines.ts";
import * as englishLines from "../../locales/en/resident-lines.ts";
import * as englishScene from "../../locales/en/scene.ts";
import * as spanish from "../../locales/es/resident-lines.ts";
import * as spanishScene from "../../locales/es/scene.ts";
import { type Jokes, jokeOf } from "../../locales/event-wording.ts";
import { withTarget } from "../../nara/events/quips.ts";
import { asShownName } from "../../shared/display-name.ts";
import { createRecentLines, translateNews, translatePostcard } from "./spoken-lines.ts";

const shownName = (name: unknown) =>
  asShownName(name === "salty-donut-996" ? "Ana $&" : String(name));

test.each(characters)("each postcard of %s is translated, and uses the shown name", (character) => {
  for (const occasion of ["welcome", "welcomeBack", "news"] as const) {
    const shown = english.postcards[character][occasion].map((template) =>
      translatePostcard(
        [english, spanish],
        character,
        withTarget(template, "salty-donut-996"),
        shownName,
      ),
    );
    const expected = spanish.postcards[character][occasion];
    expect(shown).toEqual(expected.map((template) => withTarget(template, "Ana $&")));
    expect(shown.every((text) => text.includes("Ana"))).toBe(occasion !== "news");
  }
});

test.each(characters)("the album shows the news of %s in the page's language", (character) => {
  const { news } = english.postcards[character];
  const shown = news.map((text) => translateNews([english, spanish], text));
  expect(shown).toEqual(spanish.postcards[character].news);
});

test("a postcard that matches no known template is left unchanged", () => {
  expect(translatePostcard([english, spanish], "pim", "soup?", shownName)).toBe("soup?");
});

const jokeTexts = { ...englishScene.jokes, about: englishLines.jokes };
const spanishJokes = { ...spanishScene.jokes, about: spanish.jokes };
const tease = { id: "0", actor: "ann", target: "bob" };

test("a translated quip names the teased nara if and only if the English one does", () => {
  const naming = ({ quips }: Jokes) =>
    Object.values(quips).flatMap((four) => four.map((quip) => quip.includes("{}")));
  expect(naming(spanishJokes)).toEqual(naming(jokeTexts));
});

test("the topic of a tease is resolved to a joke, and all other reasons are left unchanged", () => {
  expect(String(jokeOf(jokeTexts, { ...tease, reason: "soup" }, asShownName))).toBe(
    jokeTexts.about.soup,
  );
  expect(String(jokeOf(jokeTexts, { ...tease, reason: "toString" }, asShownName))).toBe("toString");
});

test("the ids of plain teases cover all plain jokes, in each language", () => {
  const ids = Array.from({ length: 400 }, (_, at) =>
    at.toString(16).padStart(8, "0").padEnd(32, "f"),
  );
  for (const jokes of [jokeTexts, spanishJokes]) {
    const resolved = ids.map((id) =>
      String(jokeOf(jokes, { ...tease, id, reason: "random" }, asShownName)),
    );
    expect(new Set(resolved)).toEqual(new Set(jokes.plain));
  }
});

test("a line is used at most once in half an hour, whichever list it comes from", () => {
  let nowMs = 7;
  const { take } = createRecentLines(() => nowMs);
  const lines = ["hello", "howdy"];
  expect([take(lines), take(lines)].sort()).toEqual(lines);
  nowMs += 29 * 60_000;
  expect([take(lines), take(["howdy"])]).toEqual([undefined, undefined]);
  nowMs += 60_000;
  expect(take(["howdy"])).toBe("howdy");
});
