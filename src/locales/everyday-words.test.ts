import { expect, test } from "vitest";
import * as english from "./en/index.ts";
import * as spanish from "./es/index.ts";

/** All texts of a topic. Those with parameters are given as their code. */
const textsOf = (texts: unknown): string[] =>
  typeof texts === "object" && texts !== null
    ? Object.values(texts).flatMap(textsOf)
    : [String(texts)];

const everydayTopics = [
  ...(["about", "backup", "client", "common", "install", "me", "meetingPlace"] as const),
  ...(["moving", "name", "notebook", "notices", "settings", "soulReminder", "unreadable"] as const),
];

test.each([
  ["English", english, /\b(plaza|mesh|relay|checkpoint|key|soul)s?\b/i],
  ["Spanish", spanish, /\b(plaza|malla|repetidor|acta|clave)s?\b/i],
])("everyday texts in %s need no knowledge of the protocol", (_, catalogue, jargon) => {
  const texts = everydayTopics.flatMap((topic) => textsOf(catalogue[topic]));
  expect(texts.filter((text) => jargon.test(text))).toEqual([]);
});
