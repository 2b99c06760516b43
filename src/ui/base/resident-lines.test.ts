import { expect, test } from "vitest";
import * as english from "../../locales/en/resident-lines.ts";
import * as spanish from "../../locales/es/resident-lines.ts";
import { withTarget } from "../../nara/events/quips.ts";
import { characters } from "../../nara/identity/characters.ts";
import { translatePostcard } from "./resident-lines.ts";

const shownName = (name: string): string => (name === "salty-donut-996" ? "Ana $&" : name);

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

test("a postcard from another version of the server stays as it is", () => {
  expect(translatePostcard([english, spanish], "pim", "soup?", shownName)).toBe("soup?");
});
