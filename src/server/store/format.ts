/**
 * Versioning and migration of the stored data.
 * Any change that an older server would misread needs a migration, which increments the format
 * version, and an entry in the changelog. The version also decides which servers may share a
 * cluster. So an incompatible change to the messages between servers needs a migration too, even an
 * empty one. Data from release 0.2 has no stored version, and counts as version 0.
 */
import { readFile, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { err, errorMessage, ok, type Result } from "../../nara/base/result.ts";
import { encodeGo } from "../../nara/codec/go-types.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { decodeSyncEvent } from "../../nara/events/sync-event.ts";
import { type Acquaintance, acquaintanceType } from "../../nara/trust/acquaintances.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { formatSouls, legacySoulsFile, parseAppearance, readSoulsFile } from "./records.ts";
import { encodeJson, type Store, type TableSpec, tables } from "./store.ts";

/**
 * The migration at index N upgrades from version N to N + 1. Migrations must be idempotent, because
 * they run again after a crash, and several servers may run them concurrently.
 */
const migrations: readonly ((store: Store, soulsFile?: string) => Promise<void>)[] = [
  // Delete the obsolete table `parcels`. NATS expires its entries, but a folder store only expires
  // the entries of tables that are open.
  async ({ folder }) => {
    if (folder !== undefined) await rm(join(folder, "parcels"), { recursive: true, force: true });
  },
  importResidentFiles,
];

export const currentFormat = migrations.length;

/**
 * The format version, or `importing` while the data is incomplete because an import is running or
 * was interrupted.
 */
export type StoredFormat = number | "importing";

const formatKey = "format";

export async function readFormat(store: Pick<Store, "table">): Promise<Result<StoredFormat>> {
  let text = "0";
  try {
    // Use a scan, because `get` cannot distinguish an unreadable entry from a missing one.
    for await (const { key, value } of store.table(tables.meta).scan())
      if (key === formatKey) text = fromUtf8(value);
  } catch (error) {
    return err(`the format version of the data cannot be read: ${errorMessage(error)}`);
  }
  if (text === "importing") return ok(text);
  return /^\d+$/.test(text) ? ok(Number(text)) : err("the data has an unknown format");
}

export const writeFormat = (store: Store, format: StoredFormat) =>
  store.table(tables.meta).put(formatKey, utf8(String(format)));

/**
 * Returns an error message if this release cannot use data in the given format, otherwise
 * undefined.
 */
export function validateFormat(format: StoredFormat, subject = "the data"): string | undefined {
  if (format === "importing")
    return "an import is running or was interrupted, so the data is incomplete. Wait for it, or run it again";
  if (format <= currentFormat) return undefined;
  return `${subject} was written by a newer version of nara-tab: it has format ${format}, and this version supports up to ${currentFormat}. Update nara-tab`;
}

/** Reads the format version. Returns an error if this release cannot use the data. */
export async function readUsableFormat(store: Pick<Store, "table">): Promise<Result<number>> {
  const format = await readFormat(store);
  if (!format.ok) return format;
  const error = validateFormat(format.value);
  return error === undefined ? ok(Number(format.value)) : err(error);
}

/**
 * Runs all pending migrations. Returns an error if this release cannot use the data, or if a
 * migration fails. Call it before any other table is opened.
 * @param soulsFile the value of `--souls`
 */
export async function upgradeFormat(store: Store, soulsFile?: string): Promise<Result<void>> {
  const format = await readUsableFormat(store);
  if (!format.ok) return format;
  for (let version = format.value; version < currentFormat; version += 1) {
    try {
      await migrations[version]?.(store, soulsFile);
    } catch (error) {
      return err(`the data cannot be migrated from format ${version}: ${errorMessage(error)}`);
    }
    // A failed write is ignored, so that the server starts even on a full disk. The migration then
    // runs again at the next start.
    await writeFormat(store, version + 1);
  }
  return ok(undefined);
}

/**
 * Migrates three files of release 0.2 into the store: the residents' souls, `SOULS.embedded` (the
 * data needed to draw naras) and `SOULS.visitors` (known naras). `SOULS` is the path of the souls
 * file in use. The migration neither changes the files nor overwrites entries in the store.
 */
async function importResidentFiles(store: Store, namedFile?: string): Promise<void> {
  const ownFile = store.folder && legacySoulsFile(dirname(store.folder));
  const file = namedFile ?? ownFile;
  if (file === undefined) return;
  const create = async (spec: TableSpec, key: string, value: Uint8Array): Promise<void> => {
    const result = await store.table(spec).create(key, value);
    if (result === "failed") throw new Error(`the table ${spec.name} cannot be written`);
  };
  const linesOf = async (extension: string): Promise<string[]> =>
    (await readFile(`${file}.${extension}`, "utf8").catch(() => "")).split("\n");

  // Import the data folder's souls even if `--souls` names another file, because a later start
  // without that option needs them.
  const souls = ownFile ? readSoulsFile(ownFile) : ok([]);
  if (!souls.ok) throw new Error(souls.error);
  if (souls.value.length > 0)
    await create(tables.souls, String(firstVillage), utf8(formatSouls(souls.value)));

  for (const appearance of (await linesOf("embedded")).flatMap(
    (line) => parseAppearance(line) ?? [],
  ))
    await create(tables.embeddedLooks, appearance.name, encodeJson(appearance));

  // Store the visitors as one chunk of the residents' persisted state (residents/resident-state.ts). The
  // next save redistributes them into the regular chunks.
  const visitors = (await linesOf("visitors")).flatMap(parseVisitor);
  const summaries = visitors.map((visitor) => `${encodeGo(acquaintanceType, visitor)}\n`).join("");
  if (summaries !== "" && (await store.table(tables.backup).list("main/summaries/")).length === 0)
    await create(tables.backup, "main/summaries/migrated/0", utf8(summaries));
}

/**
 * Parses a line of a `.visitors` file: `[MINUTES_ONLINE] [SAVED_AT,START,RESTARTS,LAST_RESTART]
 * EVENT`, with times in Unix seconds. Returns an empty list if the line is invalid.
 */
function parseVisitor(line: string): readonly Acquaintance[] {
  const [, minutes = 0, startS = 0, restarts = 0, lastRestartS = 0, text = ""] =
    /^(?:(\d{1,9}) )?(?:\d+,(\d{1,10}),(\d{1,10}),(\d{1,10}) )?(.*)$/.exec(line) ?? [];
  const decoded = decodeSyncEvent(text);
  if (!decoded.ok) return [];
  const { kind, emitter: name, payload, tsNs } = decoded.value;
  if (kind !== "hey-there" && kind !== "chau") return [];
  const life = {
    online: kind === "chau" ? "OFFLINE" : undefined,
    startMs: Number(startS) * 1000 || msOf(tsNs),
    restarts: Number(restarts),
    lastRestartMs: Number(lastRestartS) * 1000,
    uptimeMs: Number(minutes) * 60_000,
    lastSeenMs: msOf(tsNs),
  } as const;
  return [
    { name, publicKey: payload.PublicKey, id: payload.ID || undefined, isTrusted: false, life },
  ];
}
