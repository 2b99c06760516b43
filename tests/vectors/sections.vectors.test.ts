/**
 * Checks that every section of the vectors has a test. With `VECTORS=<folder>`, a section without a
 * test is only listed as todo. `coverSections` reports the opposite case: a test without a section.
 */
import { readdirSync, readFileSync } from "node:fs";
import { join } from "node:path";
import { expect, test } from "vitest";
import {
  caseCount,
  ownVectorsFolder,
  usesOwnVectors,
  vectorFilesIn,
  vectorsFolder,
} from "./folder.ts";
import { vectors } from "./support.ts";

/** These sections hold data that the cases of a file share, so they need no tests of their own. */
const sharedSections = ["about", "fingerprintHex", "me", "now", "people", "signers", "version"];
/** The test for this vector file runs all of its sections, whatever their names are. */
const fullyCoveredFile = "ed25519.json";

const testCode = readdirSync(ownVectorsFolder)
  .filter((name) => name.endsWith(".test.ts"))
  .map((name) => readFileSync(join(ownVectorsFolder, name), "utf8"));

for (const file of vectorFilesIn(vectorsFolder()).filter((name) => name !== fullyCoveredFile)) {
  const untested = Object.entries(vectors(file))
    .filter(([section, data]) => caseCount(data) > 0 && !sharedSections.includes(section))
    .map(([section]) => section)
    .filter((section) => !hasTest(file, section));
  if (untested.length > 0 && !usesOwnVectors()) {
    test.todo(`${file} has sections without a test: ${untested.join(", ")}`);
  } else {
    test(`every section of ${file} has a test`, () => expect(untested).toEqual([]));
  }
}

/**
 * Returns whether a test file mentions the vector file, and has the section as a key for
 * `coverSections`.
 */
function hasTest(file: string, section: string): boolean {
  const keys = [":", "(", ","].map((end) => `\n  ${section}${end}`).concat(`{ ${section}:`);
  return testCode.some(
    (code) => code.includes(`"${file}"`) && keys.some((key) => code.includes(key)),
  );
}
