import { expect, test } from "vitest";

/** All texts of a topic. Those with parameters are given as their code. */
const textsOf = (texts: unknown): string[] =>
  typeof texts === "object" && texts !== null
    ? Object.values(texts).flatMap(textsOf)
    : [String(texts)];

/** All files but the nara's own texts and those under the hood. */
const everyday = import.meta.glob(["./*/*.ts", "!**/{index,nara,under-the-hood}.ts"], {
  eager: true,
});

test.each([
  ["en", /\b(plaza|mesh|relay|checkpoint|key)s?\b/i],
  ["es", /\b(plaza|malla|relay|checkpoint|clave)s?\b/i],
])("everyday texts in %s need no knowledge of the protocol", (language, jargon) => {
  const files = Object.entries(everyday).filter(([path]) => path.startsWith(`./${language}/`));
  const texts = files.flatMap(([, topics]) => textsOf(topics));
  expect(texts.length).toBeGreaterThan(500);
  expect(texts.filter((text) => jargon.test(text))).toEqual([]);
});
