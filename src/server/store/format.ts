/**
 * The format version of the stored data. A change that an older server would misread needs a migration here,
 * which raises the version. Servers with the same format may share a cluster, so an incompatible change of their
 * messages on the bus raises it too, with an empty migration. Say so in the changelog. Data without a version,
 * from release 0.2, has version 0.
 */
import { readFile, rm } from "node:fs/promises";
import { dirname, join } from "node:path";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { accept, errorMessage, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { encodeGo } from "../../nara/codec/go-types.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { decodeSyncEvent } from "../../nara/events/sync-event.ts";
import { type Acquaintance, acquaintanceType } from "../../nara/trust/acquaintances.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { formatSouls, legacySoulsFile, parseLooks, readSoulsFile } from "./records.ts";
import { encodeJson, type Store, type TableSpec, tables } from "./store.ts";

/**
 * The migration at index N upgrades version N. Each must be idempotent, because it runs again after a crash,
 * and several servers may run it at the same time.
 */
const migrations: readonly ((store: Store, soulsFile?: string) => Promise<void>)[] = [
  // `rendezvous` has replaced the table `parcels`. Its entries expire in NATS, but not in a folder that nobody opens.
  async ({ folder }) => {
    if (folder !== undefined) await rm(join(folder, "parcels"), { recursive: true, force: true });
  },
  importResidentFiles,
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

/** Refuses data that this version cannot use. */
export async function readUsableFormat(store: Pick<Store, "table">): Promise<Outcome<number>> {
  const format = await readFormat(store);
  if (!format.ok) return format;
  const error = validateFormat(format.value);
  return error === undefined ? accept(Number(format.value)) : refuse(error);
}

/**
 * Migrates older data, and refuses data that this version cannot use. Call it before any other table is opened.
 *
 * @param soulsFile that of `--souls`
 */
export async function upgradeFormat(store: Store, soulsFile?: string): Promise<Outcome<void>> {
  const format = await readUsableFormat(store);
  if (!format.ok) return format;
  for (let version = format.value; version < currentFormat; version += 1) {
    try {
      await migrations[version]?.(store, soulsFile);
    } catch (error) {
      return refuse(`the data cannot be migrated from format ${version}: ${errorMessage(error)}`);
    }
    // If the disk is full, the server still starts, and repeats the migration next time.
    await writeFormat(store, version + 1);
  }
  return accept(undefined);
}

/**
 * Copies the souls file of the data folder into the store, with the files that release 0.2 had beside the souls file
 * in use. The files stay as they are, and nothing in the store is replaced.
 */
async function importResidentFiles(store: Store, namedFile?: string): Promise<void> {
  const ownFile = store.folder && legacySoulsFile(dirname(store.folder));
  const file = namedFile ?? ownFile;
  if (file === undefined) return;
  const create = async (spec: TableSpec, key: string, value: Uint8Array): Promise<void> => {
    const result = await store.table(spec).create(key, value);
    if (result === "failed") throw new Error(`the table ${spec.name} cannot be written`);
  };
  const linesOf = async (ending: string): Promise<string[]> =>
    (await readFile(`${file}.${ending}`, "utf8").catch(() => "")).split("\n");

  // Also while `--souls` names another file, because a later start without it needs these souls.
  const souls = ownFile ? readSoulsFile(ownFile) : accept([]);
  if (!souls.ok) throw new Error(souls.refusal);
  if (souls.value.length > 0)
    await create(tables.souls, String(firstVillage), utf8(formatSouls(souls.value)));

  for (const looks of (await linesOf("embedded")).flatMap((line) => parseLooks(line) ?? []))
    await create(tables.embeddedLooks, looks.name, encodeJson(looks));

  // This becomes a chunk of the backup (residents/backup.ts), whose next write sorts it into periods.
  const visitors = (await linesOf("visitors")).flatMap(readVisitor);
  const summaries = visitors.map((visitor) => `${encodeGo(acquaintanceType, visitor)}\n`).join("");
  if (summaries !== "" && (await store.table(tables.backup).list("main/summaries/")).length === 0)
    await create(tables.backup, "main/summaries/migrated/0", utf8(summaries));
}

/** `[MINUTES_ONLINE] [SAVED_AT,START,RESTARTS,LAST_RESTART] EVENT`, with times in Unix seconds. */
function readVisitor(line: string): readonly Acquaintance[] {
  const [, minutes = 0, startS = 0, restarts = 0, lastRestartS = 0, text = ""] =
    /^(?:(\d{1,9}) )?(?:\d+,(\d{1,10}),(\d{1,10}),(\d{1,10}) )?(.*)$/.exec(line) ?? [];
  const decoded = decodeSyncEvent(text);
  if (!decoded.ok) return [];
  const { kind, emitter: name, payload, tsNs } = decoded.value;
  if (kind !== "hey-there" && kind !== "chau") return [];
  const life = {
    online: kind === "chau" ? "OFFLINE" : "",
    startMs: Number(startS) * 1000 || msOf(tsNs),
    restarts: Number(restarts),
    lastRestartMs: Number(lastRestartS) * 1000,
    uptimeMs: Number(minutes) * 60_000,
    lastSeenMs: msOf(tsNs),
  } as const;
  return [{ name, publicKey: payload.PublicKey, id: payload.ID, isTrusted: false, life }];
}
