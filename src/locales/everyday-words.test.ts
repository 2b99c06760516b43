import { expect, test } from "vitest";

/** Flattens a group of texts into strings. A function is represented by its source code. */
const textsOf = (texts: unknown): string[] =>
  typeof texts === "object" && texts !== null
    ? Object.values(texts).flatMap(textsOf)
    : [String(texts)];

/** All catalogue files except nara.ts and under-the-hood.ts, which may use technical terms. */
const everyday = import.meta.glob(["./*/*.ts", "!**/{index,nara,under-the-hood}.ts"], {
  eager: true,
});

test.each([
  ["en", /\b(plaza|mesh|relay|checkpoint|key)s?\b/i],
  ["es", /\b(plaza|malla|relay|checkpoint|clave)s?\b/i],
])("everyday texts in %s contain no protocol jargon", (language, jargon) => {
  const files = Object.entries(everyday).filter(([path]) => path.startsWith(`./${language}/`));
  const texts = files.flatMap(([, topics]) => textsOf(topics));
  expect(texts.length).toBeGreaterThan(500);
  expect(texts.filter((text) => jargon.test(text))).toEqual([]);
});
