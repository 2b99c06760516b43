/**
 * Declares the tests of golden vectors, which are inputs and results recorded from the Go
 * reference.
 *
 * Another folder (`VECTORS=<folder>`) has different cases, so a test must take all names, ids and
 * times from the data. A file, a section or the result of a filter may be empty there, and is then
 * listed as todo. In the repository's own vectors, that is an error.
 */
import { describe, expect, test } from "vitest";
import { caseCount, readVectors, type Sections, usesOwnVectors, vectorsFolder } from "./folder.ts";

/** Returns all top-level values of a vector file, or `{}` if the file is missing. */
export function vectors<Shape = Sections>(fileName: string): Shape {
  return readVectors(vectorsFolder(), fileName) as Shape;
}

/**
 * Declares a `describe` with the name `<file> <section>` for each section. Each function declares
 * the tests of its section. Its parameter needs a type for the cases.
 *
 * @example coverSections("life.json", { trends: (cases: TrendCase[]) => testCases(cases,
 *   checkTrend) });
 */
export function coverSections(
  fileName: string,
  covered: { readonly [section: string]: (data: never) => void },
): void {
  const found = vectors(fileName);
  for (const [section, declareTests] of Object.entries(covered)) {
    const data = found[section];
    describe(`${fileName} ${section}`, () => {
      if (caseCount(data) > 0) declareTests(data as never);
      else reportAbsent("cases");
    });
  }
}

/**
 * Declares one test for each case. The test is named after the index or key of the case, and its
 * `name` field.
 *
 * @param cases an array, or an object with the cases as values.
 */
export function testCases<Case>(
  cases: readonly Case[] | { readonly [key: string]: Case },
  check: (vector: Case, key: string) => void | Promise<void>,
): void {
  if (caseCount(cases) === 0) reportAbsent("matching cases");
  for (const [key, vector] of Object.entries(cases) as [string, Case][]) {
    test(`${key} ${nameOf(vector)}`.trimEnd(), () => check(vector, key));
  }
}

/** Declares a test for missing cases. It fails with our own vectors, and is a todo with others. */
export function reportAbsent(what: string): void {
  const title = `the vectors have no ${what}`;
  if (usesOwnVectors()) test(title, () => expect.unreachable(title));
  else test.todo(title);
}

/**
 * Checks that a filter inside a test has matched something, so that the test is not vacuous. Other
 * vectors than our own may have no such cases.
 */
export function expectOwnVectorsToHave(matches: readonly unknown[]): void {
  if (usesOwnVectors()) expect(matches).not.toHaveLength(0);
}

/** Parses a float64 in Go's notation. */
export const goFloat = (text: string): number => Number(text.replace("Inf", "Infinity"));

function nameOf(vector: unknown): string {
  return typeof vector === "object" && vector !== null && "name" in vector
    ? String(vector.name)
    : "";
}
