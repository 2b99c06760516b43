/**
 * Implements the option `dataDir`: stores a nara's identity and user data in a folder.
 *
 * | file | content |
 * |---|---|
 * | `format` | the version of the other files |
 * | `identity.json` | the soul and the name |
 * | `user-data.jsonl` | an append-only log, with one line for each atomic write of the `DeviceStore`. Compaction moves unreadable lines to its start, byte for byte |
 * | `nara.lock` | the lock that keeps a second nara out of the folder |
 */

import { isUtf8 } from "node:buffer";
import { lstatSync, readFileSync } from "node:fs";
import { appendFile, mkdir } from "node:fs/promises";
import { join } from "node:path";
import pLimit from "p-limit";
import * as v from "valibot";
import { NewerFormatError, storageFormat } from "../adapters/storage-format.ts";
import type { DeviceStore } from "../app/base/app-ports.ts";
import { parseJsonAs, wholeNumber } from "../nara/base/schemas.ts";
import { errorReason } from "../relay/base/text-file.ts";
import { lockFile, replaceFile } from "../server/base/file-system.ts";
import type { NaraStorage } from "./create-nara.ts";
import { PersistenceError } from "./persistence-error.ts";
import { type IdentityOptions, loadIdentity } from "./stored-identity.ts";

/** A line of the log. A null value deletes its key. */
const batchSchema = v.array(v.tuple([v.string(), v.nullable(v.string())]));

const ownerOnly = { folder: 0o700, file: 0o600 };
/** The log is compacted when it has grown by its own initial size, but at least by this length. */
const minGrowthBeforeCompaction = 1_000_000;

/**
 * Opens a folder, and creates it if necessary.
 *
 * @throws if the folder is in use, unreadable, corrupt or newer, or belongs to another nara. No existing
 *   file is changed then
 */
export async function openDataDir(
  folder: string,
  options: IdentityOptions = {},
): Promise<NaraStorage & { readonly device: DeviceStore; close(): Promise<void> }> {
  await mkdir(folder, { recursive: true, mode: ownerOnly.folder });
  const lock = await lockFile(join(folder, "nara"));
  if (lock === undefined)
    throw new PersistenceError("storage-in-use", `${folder} is in use by another nara.`);
  try {
    const [formatFile, logFile] = [join(folder, "format"), join(folder, "user-data.jsonl")];
    const hasFormat = checkFormat(formatFile);
    const log = readLog(logFile);
    const identityFile = join(folder, "identity.json");
    const stored = await loadIdentity(
      {
        label: identityFile,
        read: async () => textOf(readIfExists(identityFile)),
        write: (json) => replaceFile(identityFile, `${json}\n`, ownerOnly.file),
      },
      { ...options, hasOwnData: async () => log.entries.size + log.unreadableLines.length > 0 },
    );
    if (!hasFormat) await replaceFile(formatFile, `${storageFormat}\n`, ownerOnly.file);
    const { close, ...device } = openLog(logFile, log);
    // Compact at once, so that the lines have the numbers by which they are reported.
    if (log.unreadableLines.length > 0) await device.write([]);
    const unreadable = log.unreadableLines.map((_, index) => `line ${index + 1} of ${logFile}`);
    return { ...stored, device, unreadable, close: () => close().finally(lock.release) };
  } catch (error) {
    lock.release();
    throw error;
  }
}

/**
 * Returns whether the folder has a version.
 *
 * @throws unless this release can read that version
 */
function checkFormat(file: string): boolean {
  const text = textOf(readIfExists(file));
  if (text === undefined) return false;
  const format = parseJsonAs(wholeNumber(1), text);
  if (format === undefined)
    throw new PersistenceError("storage-corrupt", `${file} is corrupt. Restore it from a backup.`);
  if (format > storageFormat) throw new NewerFormatError(`${file} is ${format}`);
  return true;
}

/**
 * Replays the log. A last line that has no line break and is not complete JSON is dropped, because it
 * is a write that was cut short, and therefore never confirmed.
 */
function readLog(file: string) {
  const entries = new Map<string, string>();
  const unreadableLines: Buffer[] = [];
  const log = readIfExists(file) ?? Buffer.alloc(0);
  for (let start = 0; start < log.length; ) {
    const end = log.indexOf("\n", start);
    const line = log.subarray(start, end < 0 ? log.length : end);
    start += line.length + 1;
    const text = textOf(line);
    const batch = isUtf8(line) ? parseJsonAs(batchSchema, text) : undefined;
    if (batch !== undefined) apply(entries, batch);
    else if (end < 0 && parseJsonAs(v.unknown(), text) === undefined) break;
    else if (text?.trim() !== "") unreadableLines.push(Buffer.concat([line, Buffer.from("\n")]));
  }
  if (entries.size === 0 && unreadableLines.length > 1)
    throw new PersistenceError(
      "storage-corrupt",
      `${file} has no readable line. Save it as UTF-8, or restore it from a backup.`,
    );
  return { entries, unreadableLines };
}

function openLog(
  file: string,
  { entries, unreadableLines }: ReturnType<typeof readLog>,
): DeviceStore & { close(): Promise<void> } {
  const mutex = pLimit(1);
  let isClosed = false;
  /**
   * How many more characters may be appended before the log is compacted. It is zero whenever the
   * log may end with an incomplete line: after opening, and after a failed write.
   */
  let appendBudget = 0;

  const write: DeviceStore["write"] = async (batch) => {
    if (isClosed) throw new Error("the nara has stopped");
    const line = lineOf(batch);
    const remainingBudget = appendBudget - line.length;
    appendBudget = 0;
    if (remainingBudget >= 0) {
      await appendFile(file, line, { flush: true, mode: ownerOnly.file });
      apply(entries, batch);
      appendBudget = remainingBudget;
      return;
    }
    const next = apply(new Map(entries), batch);
    const snapshot = [...next].map((entry) => lineOf([entry])).join("");
    await replaceFile(
      file,
      Buffer.concat([...unreadableLines, Buffer.from(snapshot)]),
      ownerOnly.file,
    );
    entries = next;
    appendBudget = Math.max(snapshot.length, minGrowthBeforeCompaction);
  };

  return {
    hasUnreadableParts: unreadableLines.length > 0,
    list: async (prefix) => [...entries].filter(([key]) => key.startsWith(prefix)),
    write: (batch) => mutex(write, batch),
    close: () =>
      mutex(() => {
        isClosed = true;
      }),
  };
}

type Batch = readonly (readonly [key: string, value: string | null | undefined])[];

const lineOf = (batch: Batch): string => `${JSON.stringify(batch)}\n`;

function apply(entries: Map<string, string>, batch: Batch): Map<string, string> {
  for (const [key, value] of batch) {
    if (typeof value === "string") entries.set(key, value);
    else entries.delete(key);
  }
  return entries;
}

/** @throws if the file cannot be read, even if it is only a link to a missing file */
function readIfExists(file: string): Buffer | undefined {
  if (lstatSync(file, { throwIfNoEntry: false }) === undefined) return undefined;
  try {
    return readFileSync(file);
  } catch (cause) {
    const message = `${file} cannot be read (${errorReason(cause)}).`;
    throw new PersistenceError("storage-unavailable", message, { cause });
  }
}

const textOf = (bytes: Buffer | undefined): string | undefined =>
  bytes && new TextDecoder().decode(bytes);
