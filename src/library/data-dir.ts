/**
 * Implements the option `dataDir`: stores a nara's identity and user data in a folder.
 *
 * | file | content |
 * |---|---|
 * | `identity.json` | the soul and the name |
 * | `user-data.jsonl` | an append-only log, with one line for each atomic write of the `DeviceStore` |
 * | `nara.lock` | the lock that keeps a second nara out of the folder |
 */

import { lstatSync } from "node:fs";
import { appendFile, mkdir } from "node:fs/promises";
import { join } from "node:path";
import pLimit from "p-limit";
import * as v from "valibot";
import type { DeviceStore } from "../app/base/app-ports.ts";
import { parseJsonAs } from "../nara/base/schemas.ts";
import { readTextFile } from "../relay/base/text-file.ts";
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
 * @throws if the folder is in use, unreadable or corrupt, or belongs to another nara. No existing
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
    const { close, ...device } = openLog(join(folder, "user-data.jsonl"));
    const identityFile = join(folder, "identity.json");
    const stored = await loadIdentity(
      {
        label: identityFile,
        read: async () => readIfExists(identityFile),
        write: (json) => replaceFile(identityFile, `${json}\n`, ownerOnly.file),
      },
      { ...options, ownData: device },
    );
    return { ...stored, device, close: () => close().finally(lock.release) };
  } catch (error) {
    lock.release();
    throw error;
  }
}

function openLog(file: string): DeviceStore & { close(): Promise<void> } {
  let entries = new Map<string, string>();
  // A crash during an append leaves a last line without a newline. That write was never confirmed.
  for (const [index, line] of (readIfExists(file) ?? "").split("\n").slice(0, -1).entries()) {
    const batch = parseJsonAs(batchSchema, line);
    if (batch === undefined)
      throw new PersistenceError("storage-corrupt", `${file} is corrupt in line ${index + 1}.`);
    apply(entries, batch);
  }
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
    await replaceFile(file, snapshot, ownerOnly.file);
    entries = next;
    appendBudget = Math.max(snapshot.length, minGrowthBeforeCompaction);
  };

  return {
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
function readIfExists(file: string): string | undefined {
  if (lstatSync(file, { throwIfNoEntry: false }) === undefined) return undefined;
  const read = readTextFile(file);
  if (!read.ok) throw new PersistenceError("storage-unavailable", `${file} ${read.error}.`);
  return read.value;
}
