/**
 * Reads the user data of an unversioned backup file, which is one line of JSON. It has no checksum,
 * but the version of each record has a hash of its value, so records are verified one by one.
 */
import { parseSnapshot } from "../../app/services/backup.ts";
import { type DataRecord, isIntact, recordSchema } from "../../app/user-data/records.ts";
import { parseJsonAs } from "../../nara/base/schemas.ts";

export interface FoundData {
  readonly userData?: string | undefined;
  /** How many records of the backup are missing from `userData`, if any. */
  readonly damage?: number | "unknown" | undefined;
}

/**
 * @param start the index at which the JSON starts in `text`
 * @param isVerbatim whether `text` is exactly the bytes of a file. Then a replacement character was
 *   stored that way by an earlier restore, and is not the result of decoding this file.
 */
export function readUnversionedData(text: string, start: number, isVerbatim: boolean): FoundData {
  const quoteMarks = /^(?:> ?)*/.exec(text.slice(text.lastIndexOf("\n", start) + 1))?.[0] ?? "";
  const lines = text.slice(start).split(new RegExp(`\r?\n(?:${quoteMarks})?`));
  const isUsable = (record: DataRecord): boolean =>
    (isIntact(record) && !record.key.includes("\ufffd")) ||
    (isVerbatim && JSON.stringify(record).includes("\ufffd"));

  let best: FoundData = { damage: "unknown" };
  let mostRecords = 0;
  for (const json of unwrap(lines)) {
    const owner = /^\{"owner":"([^"]*)"/.exec(json)?.[1] ?? "";
    const { parsed, total } = parseRecords(json, owner);
    const records = parsed.filter(isUsable);
    const userData = JSON.stringify({ owner, records });
    if (records.length === total) return { userData };
    if (records.length <= mostRecords) continue;
    mostRecords = records.length;
    best = { userData, damage: total === undefined ? "unknown" : total - records.length };
  }
  return best;
}

/**
 * Yields the ways to join lines that mail has wrapped, as a break may have replaced a space or split
 * a word. No hash covers the spaces in keys, so the way that the layout suggests comes first.
 */
function* unwrap(lines: readonly string[]): Generator<string> {
  const [first = "", second = ""] = lines;
  const splitsWords = second.length === first.length || second.includes("}]}");
  const isFull = (line: string): boolean => splitsWords && line.length === first.length;
  const join = (wasSpace: (line: string) => boolean): string =>
    lines.map((line) => (wasSpace(line) ? `${line} ` : line)).join("");
  yield join((line) => !isFull(line) && !line.endsWith(" "));
  const width = lines.reduce((longest, line) => Math.max(longest, line.length), 0);
  yield join((line) => line.length < width || line.includes(" "));
  yield lines.join("");
  // A mail server indents the rest of a line that is too long.
  yield lines.map((line) => line.replace(/^ /, "")).join("");
}

/** Returns the readable records, and how many there were, unless the end is missing. */
function parseRecords(json: string, owner: string) {
  const snapshot = parseSnapshot(takeJsonObject(json), owner);
  if (snapshot.ok) return { parsed: snapshot.value.records, total: snapshot.value.records.length };
  const pieces = json.split(/(?=\{"key":"[^"]*","version":)/).slice(1);
  const parsed = pieces.flatMap((piece) => parseJsonAs(recordSchema, takeJsonObject(piece)) ?? []);
  // A record whose start is damaged is not a piece, but still has a value.
  const total = Math.max(pieces.length, json.split('","value":').length - 1);
  return { parsed, total: pieces.at(-1)?.includes("}]}") ? total : undefined };
}

/** Returns the JSON object with which `text` starts, or nothing if it does not end. */
function takeJsonObject(text: string): string {
  let depth = 0;
  let isInString = false;
  for (let index = 0; index < text.length; index++) {
    const character = text[index];
    if (character === "\\") index++;
    else if (character === '"') isInString = !isInString;
    else if (isInString) continue;
    else if (character === "{") depth++;
    else if (character === "}" && --depth === 0) return text.slice(0, index + 1);
  }
  return "";
}
