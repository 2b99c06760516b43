/**
 * Reads the golden vectors. `VECTORS=<folder>` selects another folder, which has different cases
 * under the same file names.
 */
import { existsSync, readdirSync, readFileSync, statSync } from "node:fs";
import { dirname, join, resolve } from "node:path";
import { fileURLToPath } from "node:url";

export type Sections = { readonly [section: string]: unknown };

/** The folder of the vectors that belong to this repository. */
export const ownVectorsFolder = dirname(fileURLToPath(import.meta.url));

/**
 * Returns the folder in `VECTORS`, or the repository's own folder.
 *
 * @throws if the folder does not exist or has no vectors.
 */
export function vectorsFolder(): string {
  const override = process.env.VECTORS;
  const folder = override === undefined || override === "" ? ownVectorsFolder : resolve(override);
  if (!existsSync(folder) || !statSync(folder).isDirectory()) {
    throw new Error(`VECTORS is not a folder: ${folder}`);
  }
  if (vectorFilesIn(folder).length === 0) {
    throw new Error(`VECTORS: there are no .json or .jsonl files in ${folder}`);
  }
  return folder;
}

export const usesOwnVectors = (): boolean => vectorsFolder() === ownVectorsFolder;

/**
 * Returns the sections of a file, which are its top-level values, or `{}` if the file is missing. A
 * file that holds an array has the single section `cases`. A `.jsonl` file has the single section
 * `lines`, with its unparsed lines.
 */
export function readVectors(folder: string, fileName: string): Sections {
  const path = join(folder, fileName);
  if (!existsSync(path)) {
    return {};
  }
  const text = readFileSync(path, "utf8");
  if (fileName.endsWith(".jsonl")) {
    return { lines: text.split("\n").filter((line) => line !== "") };
  }
  const parsed: unknown = JSON.parse(text);
  return Array.isArray(parsed) ? { cases: parsed } : (parsed as Sections);
}

/** Returns the number of cases in a section: the items of an array or the keys of an object. */
export function caseCount(data: unknown): number {
  return typeof data === "object" && data !== null ? Object.keys(data).length : 0;
}

export function vectorFilesIn(folder: string): readonly string[] {
  return readdirSync(folder)
    .filter((name) => name.endsWith(".json") || name.endsWith(".jsonl"))
    .sort();
}
