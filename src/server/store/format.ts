/**
 * The format version of the stored data. A change that an older server would misread needs a migration here,
 * which raises the version. Servers with the same format may share a cluster, so an incompatible change of their
 * messages on the bus raises it too, with an empty migration. Say so in the changelog. Data without a version,
 * from release 0.2, has version 0.
 */
import { rm } from "node:fs/promises";
import { join } from "node:path";
import { accept, errorMessage, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { type Store, tables } from "./store.ts";

/**
 * The migration at index N upgrades version N. Each must be idempotent, because it runs again after a crash,
 * and several servers may run it at the same time.
 */
const migrations: readonly ((store: Store) => Promise<void>)[] = [
  // `rendezvous` has replaced the table `parcels`. Its entries expire in NATS, but not in a folder that nobody opens.
  async ({ folder }) => {
    if (folder !== undefined) await rm(join(folder, "parcels"), { recursive: true, force: true });
  },
];

export const currentFormat = migrations.length;

/** `importing`: an import is running or was interrupted, so the data is incomplete. */
export type StoredFormat = number | "importing";

const formatKey = "format";

export async function readFormat(store: Pick<Store, "table">): Promise<Outcome<StoredFormat>> {
  let text = "0";
  try {
    // Unlike `get`, a scan does not mistake an unreadable entry for an absent one.
    for await (const { key, value } of store.table(tables.meta).scan())
      if (key === formatKey) text = fromUtf8(value);
  } catch (error) {
    return refuse(`the format version of the data cannot be read: ${errorMessage(error)}`);
  }
  if (text === "importing") return accept(text);
  return /^\d+$/.test(text) ? accept(Number(text)) : refuse("the data has an unknown format");
}

export const writeFormat = (store: Store, format: StoredFormat) =>
  store.table(tables.meta).put(formatKey, utf8(String(format)));

/** Returns why this version cannot use such data, or undefined if it can. */
export function validateFormat(format: StoredFormat, subject = "the data"): string | undefined {
  if (format === "importing")
    return "an import is running or was interrupted, so the data is incomplete. Wait for it, or run it again";
  if (format <= currentFormat) return undefined;
  return `${subject} was written by a newer version of nara-tab: it has format ${format}, and this version supports up to ${currentFormat}. Update nara-tab`;
}

/** Migrates older data, and refuses data that this version cannot use. Call it before any other table is opened. */
export async function upgradeFormat(store: Store): Promise<Outcome<void>> {
  const format = await readFormat(store);
  if (!format.ok) return format;
  const error = validateFormat(format.value);
  if (error !== undefined) return refuse(error);
  for (let version = Number(format.value); version < currentFormat; version += 1) {
    try {
      await migrations[version]?.(store);
    } catch (error) {
      return refuse(`the data cannot be migrated from format ${version}: ${errorMessage(error)}`);
    }
    // If the disk is full, the server still starts, and repeats the migration next time.
    await writeFormat(store, version + 1);
  }
  return accept(undefined);
}
