/**
 * The format version of the stored data and of exports. This release upgrades formats 3 and 4
 * (upgrade-format.ts). It rejects data in any other format, and leaves it unchanged.
 *
 * Any change that an older server would misread must increment the version. The version also
 * decides which servers may share a cluster, so an incompatible change to the messages between
 * servers must increment it too.
 */
import { err, errorMessage, ok, type Result } from "../../nara/base/result.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import type { Store } from "./store.ts";
import { tables } from "./tables.ts";

export const currentFormat = 5;
/** This format has the same entries as the current one, but its servers would let anybody into a closed village. */
export const formatBeforeClosedVillages = 4;

/**
 * The format version, or the step that is running or was interrupted, and has left the data
 * incomplete.
 */
export type StoredFormat = number | "importing" | "upgrading";

export const hasOldTables = (format: StoredFormat | undefined): boolean =>
  format === 3 || format === "upgrading";

export const isUpgradable = (format: StoredFormat | undefined): boolean =>
  hasOldTables(format) || format === formatBeforeClosedVillages;

export const formatKey = "format";

/**
 * Reads the format. It is undefined in a new store, and after NATS has lost its storage while
 * servers kept running.
 */
export async function readFormat(
  store: Pick<Store, "table">,
): Promise<Result<StoredFormat | undefined>> {
  let text: string | undefined;
  try {
    const stored = await store.table(tables.meta).get(formatKey);
    text = stored && fromUtf8(stored);
  } catch (error) {
    return err(`the format version of the data cannot be read: ${errorMessage(error)}`);
  }
  if (text === undefined || text === "importing" || text === "upgrading") return ok(text);
  return /^\d+$/.test(text) ? ok(Number(text)) : err("the data has an unknown format");
}

export const writeFormat = (store: Store, format: StoredFormat) =>
  store.table(tables.meta).put(formatKey, utf8(String(format)));

/**
 * Returns an error message if this release can neither use nor upgrade data in the given format, otherwise
 * undefined.
 */
export function validateFormat(
  format: StoredFormat | undefined,
  subject = "the data",
): string | undefined {
  if (format === undefined || format === currentFormat || isUpgradable(format)) return undefined;
  if (typeof format === "string")
    return "an import is running or was interrupted, so the data is incomplete. Wait for it, or run it again";
  const formats = `it has format ${format}, and this version has format ${currentFormat}`;
  return format > currentFormat
    ? `${subject} was written by a newer version of nara-tab: ${formats}. Update nara-tab`
    : `${subject} was written by an older version of nara-tab: ${formats}`;
}

/**
 * Like `readFormat`, but also returns an error if this release cannot use the format. Call it before
 * any other table is opened, because opening a table deletes its expired entries.
 */
export async function readUsableFormat(store: Pick<Store, "table">): ReturnType<typeof readFormat> {
  const format = await readFormat(store);
  const error = format.ok ? validateFormat(format.value) : undefined;
  return error === undefined ? format : err(error);
}

/** Checks that this release can use the data, and writes the format version if it is missing. */
export async function ensureFormat(store: Store): Promise<Result<void>> {
  const format = await readUsableFormat(store);
  if (!format.ok) return format;
  if (format.value === currentFormat) return ok(undefined);
  if (format.value !== undefined) return err("the data has not been upgraded");
  const result = await store.table(tables.meta).create(formatKey, utf8(String(currentFormat)));
  if (result === "exists") return ensureFormat(store);
  return result === "stored"
    ? ok(undefined)
    : err("the format version of the data cannot be written; the storage may be full");
}
