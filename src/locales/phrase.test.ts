import { expect, test } from "vitest";
import { asShownName } from "../shared/display-name.ts";
import { loadCatalogue } from "./catalogue.ts";
import { describeEvent, describeFailure } from "./event-wording.ts";
import { listOf, phrase, plain, withName } from "./phrase.ts";

const [ben, inés] = [asShownName("Ben"), asShownName("Inés")];
const { errors, events } = await loadCatalogue("en");

test("a phrase keeps its names apart from its words, also when it is nested", () => {
  const inner = phrase`${inés}'s ${plain("Ben")}`;
  expect(phrase`${ben} likes ${inner} ${2} times`.parts).toEqual([
    "",
    "Ben",
    " likes ",
    "Inés",
    "'s Ben 2 times",
  ]);
  expect(withName("hello, {}", ben).parts).toEqual(["hello, ", "Ben", ""]);
  expect(withName("hello", ben).parts).toEqual(["hello"]);
  expect(listOf("es", [ben, inés]).parts).toEqual(["", "Ben", " e ", "Inés", ""]);
});

test("a real name does not compile as part of a text", () => {
  // @ts-expect-error The name has not been resolved.
  expect(String(phrase`from ${"calm-owl-001"}`)).toBe("from calm-owl-001");
});

test("events and failures use display names, and leave equal words alone", () => {
  const facts = { type: "stamp", actor: "postcard", target: "answers", stamp: "⭐" } as const;
  const shownName = (name: string) => (name === "postcard" ? ben : inés);
  expect(String(describeEvent(events, facts, shownName))).toBe("Ben answers Inés's postcard");
  const failure = { code: "still-playing", name: "game" } as const;
  expect(String(describeFailure(errors, failure, shownName))).toBe(
    "Finish your game with Inés first.",
  );
});
