/**
 * Declares the tests of golden vectors, which are inputs and results recorded from the Go
 * reference.
 *
 * A missing file or section fails the test if the repository's own vectors are used. With
 * `VECTORS=<folder>`, the test is listed as todo instead. Another folder has different cases, so a
 * test must take all names, ids and times from the data.
 */
import { describe, test } from "vitest";
import {
  caseCount,
  ownVectorsFolder,
  readVectors,
  type Sections,
  vectorsFolder,
} from "./folder.ts";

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
  const folder = vectorsFolder();
  const found = readVectors(folder, fileName);
  for (const [section, declareTests] of Object.entries(covered)) {
    const data = found[section];
    describe(`${fileName} ${section}`, () => {
      if (caseCount(data) > 0) {
        declareTests(data as never);
      } else if (folder === ownVectorsFolder) {
        throw new Error(`${fileName} has no cases under "${section}"`);
      } else {
        test.todo("absent");
      }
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
  for (const [key, vector] of Object.entries(cases) as [string, Case][]) {
    test(`${key} ${nameOf(vector)}`.trimEnd(), () => check(vector, key));
  }
}

/** Parses a float64 in Go's notation. */
export const goFloat = (text: string): number => Number(text.replace("Inf", "Infinity"));

function nameOf(vector: unknown): string {
  return typeof vector === "object" && vector !== null && "name" in vector
    ? String(vector.name)
    : "";
}
