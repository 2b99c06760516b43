/**
 * Reads the store that preceded SQLite, which has one subfolder per table and one file per entry. A
 * file is named after the SHA-256 of its key in UTF-16. It contains one line of JSON (`headSchema`),
 * followed by the value.
 */
import { createHash } from "node:crypto";
import { readdirSync, readFileSync, statSync } from "node:fs";
import { join } from "node:path";
import * as v from "valibot";
import { parseJsonAs } from "../../nara/base/schemas.ts";
import type { StoredEntry } from "./store.ts";

export interface EntryFile {
  readonly tableName: string;
  /** Empty for a stray file beside the tables' folders. */
  readonly fileName: string;
}

const headSchema = v.object({ key: v.string(), writtenMs: v.number(), sha256: v.string() });
/** Matches the temporary file of a write that was never acknowledged. */
const unfinishedWrite = /^[0-9a-f]{64}\.part$/;

/** @throws if a folder cannot be read */
export const listEntryFiles = (folder: string): readonly EntryFile[] =>
  readdirSync(folder).flatMap((tableName) => {
    const path = join(folder, tableName);
    return (statSync(path).isDirectory() ? readdirSync(path) : [""])
      .filter((fileName) => !unfinishedWrite.test(fileName))
      .map((fileName) => ({ tableName, fileName }));
  });

/**
 * Returns the entry in a file, or undefined if the file is damaged or is not an entry.
 * @throws if the file cannot be read
 */
export function readEntryFile(
  folder: string,
  { tableName, fileName }: EntryFile,
): StoredEntry | undefined {
  if (!/^[0-9a-f]{64}$/.test(fileName)) return undefined;
  const content = readFileSync(join(folder, tableName, fileName));
  const headBytes = content.indexOf("\n") + 1;
  const head = parseJsonAs(headSchema, content.toString("utf8", 0, headBytes));
  const value = content.subarray(headBytes);
  if (head?.sha256 !== sha256(value)) return undefined;
  // A key with a lone surrogate does not survive UTF-8, and could collide with another key.
  const key = Buffer.from(head.key).toString();
  const isIntact = fileName === sha256(Buffer.from(key, "utf16le"));
  return isIntact ? { key, value, writtenMs: head.writtenMs } : undefined;
}

const sha256 = (data: Uint8Array): string => createHash("sha256").update(data).digest("hex");
