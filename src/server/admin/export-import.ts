/**
 * `nara-tab export` writes all data to one file, even while servers are modifying it. `nara-tab
 * import` restores that file into a data folder or NATS.
 */

import { existsSync } from "node:fs";
import { chmod, type FileHandle, mkdtemp, open, rm, stat, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import pLimit from "p-limit";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { err, errorMessage, ok, type Result } from "../../nara/base/result.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import type { Identity } from "../../nara/identity/identity.ts";
import { errorReason } from "../../relay/base/text-file.ts";
import { erasedMarker } from "../../shared/server-contract.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { readBlocklistFile } from "../access/blocklist-file.ts";
import { markMailboxRestored } from "../api/mail.ts";
import { assertReplaceable, replaceFile } from "../base/file-system.ts";
import { createFilteredStore } from "../erasure/filtered-store.ts";
import { readErasureRecords } from "../erasure/tombstones.ts";
import { assertUndamaged, hasDamagedStructure } from "../store/data-folder.ts";
import { ignoreStoreError } from "../store/failures.ts";
import {
  currentFormat,
  hasOldTables,
  readFormat,
  type StoredFormat,
  validateFormat,
  writeFormat,
} from "../store/format.ts";
import { readSoulsFile, writeSoulsFile } from "../store/souls-file.ts";
import { repairAdvice } from "../store/sqlite-file.ts";
import { DamagedEntryError, decodeJson, encodeJson, type Store } from "../store/store.ts";
import { formatSouls, parseSouls } from "../store/stored-souls.ts";
import { type TableSpec, tables } from "../store/tables.ts";
import { createConverter, deleteOldEntries, oldTables } from "../store/upgrade-format.ts";
import { vapidEntry } from "../store/vapid-keys.ts";
import type { AdminCommand, ProcessDeps } from "./command.ts";
import { corruptMessage, decodeExport, type ExportedEntry, encodeExport } from "./export-file.ts";
import { isServerRunning } from "./status.ts";

/**
 * All tables except `leases`, which only matter to running servers, and `meta`, whose format
 * version is in the file's header.
 */
export const exportedTables: readonly TableSpec[] = Object.values(tables).filter(
  (spec) => spec !== tables.leases && spec !== tables.meta,
);

/** Reads the souls in the `--souls` file, which may be missing from the store. */
export const readPendingSouls = ({ options: { soulsFile } }: ProcessDeps) =>
  soulsFile ? readSoulsFile(soulsFile) : ok([]);

/**
 * The order in which tables are exported, so that data that moves between tables is not missed.
 * Data is written to its destination table before it is deleted from its origin table, so each
 * origin is scanned before its destination. Clients move received mail into `segments` (the chunks
 * of synced user data). Segments move in both directions between `segments` and its overflow table,
 * `reserveSegments`, so the overflow table is scanned twice.
 */
const scanOrder = [
  ...exportedTables.filter((spec) => spec !== tables.segments && spec !== tables.reserveSegments),
  tables.reserveSegments,
  tables.segments,
  tables.reserveSegments,
];

export const exportCommand: AdminCommand<ProcessDeps> = {
  async run({ operands: [file = ""] }, deps) {
    if (file === "-" && deps.stdout.isTTY)
      return err("the export is binary. Redirect it to a file");
    return exportTo(file, deps, file === "-" ? undefined : `${file}.incomplete`);
  },
};

/**
 * Exports all intact entries. If it finds damage, it lists the damaged entries and returns an error.
 *
 * @param fileIfDamaged is written instead in that case, because an earlier export in `file` may have
 *   the last good copy of those entries
 */
async function exportTo(
  file: string,
  deps: ProcessDeps,
  fileIfDamaged?: string,
): Promise<Result<void>> {
  const { options, stdout, clock, printError, showProgress } = deps;
  const startedMs = msOf(clock.nowNs());
  const damaged = new Set<string>();
  const onDamaged = ({ name }: TableSpec, key: string): void => {
    damaged.add(`Skipped the damaged entry ${JSON.stringify(key)} of the table ${name}.`);
    if (fileIfDamaged !== undefined) throw new DamagedEntryError({ name });
  };
  const blocklist = readBlocklistFile(options);
  if (!blocklist.ok) return err(`the export failed: ${blocklist.error}`);
  const { targets, errors } = blocklist.value;
  if (errors.length > 0 && fileIfDamaged !== undefined) return exportTo(fileIfDamaged, deps);
  let count = 0;
  let isStructureDamaged = false;
  async function* entries() {
    for await (const entry of readEntries(deps, startedMs, targets.keys(), onDamaged)) {
      count += 1;
      showProgress(`Exporting ${entry.table} (entries so far: ${count})`);
      yield entry;
    }
  }
  const content = encodeExport(entries(), new Date(startedMs));
  const target = file === "-" ? "standard output" : file;
  try {
    const folder = options.nats.length > 0 ? undefined : options.dataDir;
    isStructureDamaged = folder !== undefined && hasDamagedStructure(folder);
    if (isStructureDamaged && fileIfDamaged !== undefined) return exportTo(fileIfDamaged, deps);
    if (file === "-") await writeToStream(stdout, content);
    else await writeSecretFile(file, content);
  } catch (error) {
    if (damaged.size > 0 && fileIfDamaged !== undefined) return exportTo(fileIfDamaged, deps);
    return err(`the export to ${target} failed: ${errorReason(error) ?? errorMessage(error)}`);
  }
  for (const line of [...damaged, ...errors]) printError(line);
  printError(`Exported ${count} entries to ${target}. Keep it secret: it contains private keys.`);
  if (isStructureDamaged)
    return err(
      `the export to ${target} may lack entries, because the database is damaged. ${repairAdvice}`,
    );
  const lacking = `the export to ${target} is usable, but lacks`;
  if (damaged.size > 0)
    return err(`${lacking} the damaged entries (${damaged.size}). ${repairAdvice}`);
  if (errors.length > 0)
    return err(`${lacking} the invalid lines of the blocklist. Correct them, and export again`);
  return ok(undefined);
}

/** @param fileBlocks are exported as stored blocks, because the target may have no blocklist file */
async function* readEntries(
  deps: ProcessDeps,
  nowMs: number,
  fileBlocks: Iterable<string>,
  onDamaged: (spec: TableSpec, key: string) => void,
): AsyncIterable<ExportedEntry> {
  const { tombstones } = await readErasureRecords(deps.store);
  const store = createFilteredStore(deps.store, tombstones);
  // The overflow table is scanned twice. Its second scan skips the entries in this set.
  const exportedReserve = new Set<string>();
  for (const spec of scanOrder)
    for await (const entry of store.table(spec).scan((key) => onDamaged(spec, key))) {
      if (spec === tables.reserveSegments) {
        const version = `${entry.writtenMs} ${entry.key}`;
        if (exportedReserve.has(version)) continue;
        exportedReserve.add(version);
      }
      yield { table: spec.name, ...entry };
    }

  const souls = readPendingSouls(deps);
  if (!souls.ok) throw new Error(souls.error);
  const value = utf8(formatSouls(souls.value));
  if (value.length > 0)
    yield { table: tables.souls.name, key: String(firstVillage), writtenMs: nowMs, value };

  const stored = new Set(await deps.store.table(tables.blocks).list(""));
  const block = encodeJson({ atMs: nowMs });
  for (const key of fileBlocks)
    if (!stored.has(key)) yield { table: tables.blocks.name, key, writtenMs: nowMs, value: block };
}

/** `pipeline` would pass an error of `content` to the stream, which is fatal on standard output. */
async function writeToStream(stream: NodeJS.WritableStream, content: AsyncIterable<Uint8Array>) {
  for await (const chunk of content)
    await new Promise<void>((resolve, reject) =>
      stream.write(chunk, (error) => (error ? reject(error) : resolve())),
    );
}

/** Writes a file that only its owner can read. An existing file is replaced atomically. */
async function writeSecretFile(file: string, content: AsyncIterable<Uint8Array>) {
  // Restrict an existing file first, because `replaceFile` preserves its mode.
  const existing = await stat(file).catch(() => undefined);
  if (existing?.isFile()) await chmod(file, 0o600);
  await replaceFile(file, content, 0o600);
}

/** The result of the verification pass over the file. */
interface Summary {
  readonly format: number;
  readonly entries: number;
  readonly entriesByTable: ReadonlyMap<string, number>;
  /** The residents of the first village. */
  readonly souls: readonly Identity[];
}

/** The bytes stay below the 48 MB of pending writes that the store allows. */
const maxBatch = { entries: 16_384, bytes: 16_000_000 };
/** Concurrent writes share a commit, which waits for the disk. */
const concurrentWrites = 256;

/**
 * Sorts by the owner, which is the first word of a key, and keeps the order of each owner's entries.
 * Public keys are random, so a commit would otherwise rewrite a page of the index for each entry.
 */
const sortByOwner = (entries: readonly ExportedEntry[]): ExportedEntry[] =>
  entries
    .map((entry) => ({ entry, owner: `${entry.table} ${entry.key.split(" ", 1)[0]}` }))
    .sort((a, b) => (a.owner < b.owner ? -1 : Number(a.owner > b.owner)))
    .map(({ entry }) => entry);

/**
 * The tables that an import only adds to, because a restore must undo no erasure and lift no block.
 * They are never emptied, so an interrupted import cannot lose them either.
 */
const retainedTables: readonly TableSpec[] = [tables.erasures, tables.blocks];

/**
 * The import reads the file twice: first to verify it, and then to write the entries. While it
 * writes, the stored format is "importing", so that no server starts on incomplete data.
 */
export const importCommand: AdminCommand<ProcessDeps> = {
  replacesData: true,
  // Otherwise, the import would delete intact entries until it met the damage.
  prepareFolder: assertUndamaged,
  async run({ operands: [path = ""], switches }, deps) {
    if (path === "-" && deps.stdin.isTTY) return err("redirect an export to standard input");
    let file: FileHandle | undefined;
    let consequence = "Nothing was changed";
    try {
      file = path === "-" ? await spool(deps) : await open(path);
      const summary = await verifyFile(file, deps);
      await verifyTarget(switches.has("replace"), deps);
      const updateSoulsFile = await prepareSoulsFile(summary, deps.options.soulsFile);
      await deps.store.probe?.();
      consequence = "The data is incomplete, so run the import again";
      return await replaceData(file, summary, updateSoulsFile, deps);
    } catch (error) {
      const source = path === "-" ? "standard input" : path;
      const reason = errorReason(error) ?? errorMessage(error);
      return err(`cannot import ${source}: ${reason}. ${consequence}`);
    } finally {
      await file?.close();
    }
  },
};

/** Also verifies the stored secrets without which no server starts (preflight.ts). */
async function verifyFile(file: FileHandle, { showProgress }: ProcessDeps): Promise<Summary> {
  let entries = 0;
  let soulsText = "";
  let pushKeys: Uint8Array | undefined;
  const entriesByTable = new Map<string, number>();
  const format = await decodeExport(file, (entry) => {
    const { name } = specOf(entry);
    entriesByTable.set(name, (entriesByTable.get(name) ?? 0) + 1);
    if (name === tables.souls.name && entry.key === String(firstVillage))
      soulsText = fromUtf8(entry.value);
    if (name === tables.pushKeys.name && entry.key === vapidEntry.key) pushKeys = entry.value;
    entries += 1;
    showProgress(`Verifying the file (entries so far: ${entries})`);
  });
  if (!hasOldTables(format) && oldTables.some(({ name }) => entriesByTable.has(name)))
    throw new Error(corruptMessage);
  const souls = parseSouls(soulsText);
  if (!souls.ok) throw new Error(`its souls are damaged (${souls.error})`);
  if (pushKeys && !decodeJson(vapidEntry.schema, pushKeys))
    throw new Error("its push keys are damaged");
  return { format, entries, entriesByTable, souls: souls.value };
}

async function verifyTarget(mayReplace: boolean, deps: ProcessDeps) {
  const { store } = deps;
  if (await isServerRunning(deps))
    throw new Error(
      "a server is using the data. Stop it first, or wait 20 seconds if it has crashed",
    );
  if (mayReplace) return;
  const stored = await readFormat(store);
  if (!stored.ok) throw new Error(stored.error);
  // The leftovers of an interrupted import may be overwritten without `--replace`.
  if (stored.value === "importing") return;
  const error = validateFormat(stored.value, "the target");
  if (error !== undefined) throw new Error(error);

  const used = hasOldTables(stored.value) ? ["data of an older version"] : [];
  for (const spec of exportedTables) {
    const { entries } = await store.table(spec).usage();
    if (entries > 0) used.push(`${spec.name}: ${entries}`);
  }
  const { soulsFile } = deps.options;
  if (soulsFile && existsSync(soulsFile)) used.push(soulsFile);
  if (used.length > 0) {
    const shown = [...used.slice(0, 6), ...(used.length > 6 ? ["…"] : [])].join(", ");
    throw new Error(
      `the target is not empty (${shown}). A server writes data on its first start. To delete that data and import, use \`--replace\``,
    );
  }
}

async function replaceData(
  file: FileHandle,
  summary: Summary,
  updateSoulsFile: (() => Promise<void>) | undefined,
  deps: ProcessDeps,
): Promise<Result<void>> {
  const { clock, options, print, showProgress } = deps;
  const { tombstones } = await readErasureRecords(deps.store);
  const store = createFilteredStore(deps.store, tombstones);
  const replaced = await readFormat(store);
  await markFormat(store, "importing");
  // Opening a table of an older format would create its bucket in NATS.
  if (options.nats.length === 0 || (replaced.ok && hasOldTables(replaced.value)))
    await deleteOldEntries(store);
  await deleteReplacedEntries(deps);

  const converter = hasOldTables(summary.format) ? createConverter(msOf(clock.nowNs())) : undefined;
  let [done, expired] = [0, 0];
  const overflow: string[] = [];
  const put = async (entry: ExportedEntry): Promise<void> => {
    const spec = specOf(entry);
    const nowMs = msOf(clock.nowNs());
    const isRetained = retainedTables.includes(spec);
    const writtenMs = Math.min(entry.writtenMs, nowMs);
    if (writtenMs + spec.ttlMs <= nowMs) expired += 1;
    else if (
      !converter?.take(spec, { ...entry, writtenMs }) &&
      (!isRetained || (await readIntact(store, spec, entry.key)) === undefined)
    ) {
      const value = spec === tables.mailboxes ? markMailboxRestored(entry.value) : entry.value;
      const result = await store.table(spec).put(entry.key, value, writtenMs);
      // An export from a running server also contains entries that were deleted during the export,
      // so it can exceed a table's fixed capacity. So can the sum with the retained entries.
      const isOversized =
        typeof spec.maxEntries === "number" &&
        (summary.entriesByTable.get(spec.name) ?? 0) > spec.maxEntries;
      if (result === "full" && (isOversized || isRetained)) overflow.push(spec.name);
      else if (result !== "stored")
        throw new Error(`the table ${spec.name} cannot be written; the storage may be full`);
    }
    done += 1;
    showProgress(`Importing ${spec.name} (${done} of ${summary.entries} entries)`);
  };
  const batch: ExportedEntry[] = [];
  let batchBytes = 0;
  const flush = async (): Promise<void> => {
    const sorted = sortByOwner(batch.splice(0));
    while (sorted.length > 0) await Promise.all(sorted.splice(0, concurrentWrites).map(put));
  };
  await decodeExport(file, (entry) => {
    batchBytes = entry.value.length + (batch.length === 0 ? 0 : batchBytes);
    return batch.push(entry) < maxBatch.entries && batchBytes < maxBatch.bytes
      ? undefined
      : flush();
  });
  await flush();
  await converter?.write(store);

  await updateSoulsFile?.();
  await markFormat(store, currentFormat);
  const skipped = expired > 0 ? `, and skipped ${expired} that have expired since the export` : "";
  print(`Imported ${done - expired - overflow.length} entries${skipped}.`);
  if (tombstones.size > 0) print("Naras that were erased here stay erased.");
  if (overflow.length === 0) return ok(undefined);
  return err(
    `${overflow.length} entries did not fit into full tables (${[...new Set(overflow)].join(", ")}). The rest is usable. To avoid this, export while the server is stopped`,
  );
}

/** Returns undefined for a damaged entry too, which the import may then delete or overwrite. */
const readIntact = (store: Store, spec: TableSpec, key: string) =>
  store.table(spec).get(key).catch(ignoreStoreError);

async function deleteReplacedEntries({ store, showProgress }: ProcessDeps): Promise<void> {
  /** Such an entry tells the holder of a recovery key that the nara was erased. */
  const isErasedMarker = async (spec: TableSpec, key: string): Promise<boolean> => {
    const value = spec === tables.recovery ? await readIntact(store, spec, key) : undefined;
    return value !== undefined && fromUtf8(value) === erasedMarker;
  };
  for (const spec of exportedTables.filter((spec) => !retainedTables.includes(spec))) {
    const table = store.table(spec);
    const keys = await table.list("");
    await pLimit(concurrentWrites).map(keys, async (key, index) => {
      if (!(await isErasedMarker(spec, key))) await table.delete(key);
      showProgress(`Deleting the old ${spec.name} (${index + 1} of ${keys.length} entries)`);
    });
  }
}

async function markFormat(store: Store, version: StoredFormat): Promise<void> {
  if ((await writeFormat(store, version)) !== "stored")
    throw new Error("the target cannot be written");
}

const specsByName = new Map([...exportedTables, ...oldTables].map((spec) => [spec.name, spec]));

function specOf({ table }: ExportedEntry) {
  const spec = specsByName.get(table);
  if (spec !== undefined) return spec;
  throw new Error(`the file is damaged or from a newer version: the table "${table}" is unknown`);
}

/**
 * Returns the step that writes the imported souls to the `--souls` file, which would otherwise
 * override them at the next start.
 *
 * @throws if that step would fail
 */
async function prepareSoulsFile({ souls }: Summary, file: string | undefined) {
  if (file === undefined) return undefined;
  const current = readSoulsFile(file);
  // Skip the write if nothing changes, because the file may be a read-only secret mount.
  if (current.ok && formatSouls(current.value) === formatSouls(souls)) return undefined;
  await assertReplaceable(file).catch((error) => {
    throw new Error(`souls file ${file} cannot be written (${errorReason(error)})`);
  });
  return async (): Promise<void> => {
    const written = await writeSoulsFile(file, souls, "replace");
    if (!written.ok) throw new Error(written.error);
  };
}

/**
 * Copies standard input into an unlinked file, which disappears even if the process is killed. Only
 * the data folder is known to be writable, but a cluster has none.
 */
async function spool({ stdin, options }: ProcessDeps): Promise<FileHandle> {
  const parent = options.dataDir ?? tmpdir();
  const folder = await mkdtemp(join(parent, "nara-")).catch((error) => {
    throw new Error(`${parent} cannot be written (${errorReason(error)}). Import a file instead`);
  });
  const file = await open(join(folder, "import"), "w+", 0o600);
  await rm(folder, { recursive: true });
  await writeFile(file, stdin);
  return file;
}
