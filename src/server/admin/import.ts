/**
 * `nara-tab import`: fills a data folder or NATS from an export. It reads the file twice, first only to verify it.
 * While it writes, the stored format is "importing", so no server starts on incomplete data.
 */

import { existsSync } from "node:fs";
import { type FileHandle, mkdtemp, open, rm, writeFile } from "node:fs/promises";
import { tmpdir } from "node:os";
import { join } from "node:path";
import pLimit from "p-limit";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { accept, errorMessage, type Outcome, refuse } from "../../nara/base/outcome.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { errorReason } from "../base/file-system.ts";
import * as format from "../store/format.ts";
import { formatSouls, openVillageSouls, readSoulsFile, writeSoulsFile } from "../store/records.ts";
import type { Store } from "../store/store.ts";
import type { AdminCommand, ProcessDeps } from "./command.ts";
import { decodeExport, type ExportedEntry, exportedTables, findSoulsFile } from "./export.ts";
import { isServerRunning } from "./status.ts";

/** What the first pass has learnt about the file. */
interface Summary {
  readonly format: number;
  readonly entries: number;
  readonly entriesByTable: ReadonlyMap<string, number>;
}

/** Values have up to 1 MB, so this stays below the backlog that a table accepts. */
const concurrency = 32;

export const importCommand: AdminCommand<ProcessDeps> = {
  operands: ["FILE"],
  switches: ["replace"],
  replacesData: true,
  help: "read an export while no server runs; --replace deletes existing data; - is standard input",
  async run({ operands: [path = ""], switches }, deps) {
    if (path === "-" && deps.stdin.isTTY) return refuse("redirect an export to standard input");
    let file: FileHandle | undefined;
    let consequence = "Nothing was changed";
    try {
      file = path === "-" ? await spool(deps.stdin) : await open(path);
      const summary = await verifyFile(file, deps);
      await verifyTarget(switches.has("replace"), deps);
      consequence = "The data is incomplete, so run the import again";
      return await replaceData(file, summary, deps);
    } catch (error) {
      const source = path === "-" ? "standard input" : path;
      const reason = errorReason(error) ?? errorMessage(error);
      return refuse(`cannot import ${source}: ${reason}. ${consequence}`);
    } finally {
      await file?.close();
    }
  },
};

async function verifyFile(file: FileHandle, { showProgress }: ProcessDeps): Promise<Summary> {
  let entries = 0;
  const entriesByTable = new Map<string, number>();
  const version = await decodeExport(readFromStart(file), (entry) => {
    const { name } = specOf(entry);
    entriesByTable.set(name, (entriesByTable.get(name) ?? 0) + 1);
    entries += 1;
    showProgress(`Verifying the file (${entries} entries so far)`);
  });
  return { format: version, entries, entriesByTable };
}

async function verifyTarget(mayReplace: boolean, deps: ProcessDeps) {
  const { store } = deps;
  if (await isServerRunning(deps))
    throw new Error(
      "a server is using the data. Stop it first, or wait 20 seconds if it has crashed",
    );
  if (mayReplace) return;
  const stored = await format.readFormat(store);
  if (!stored.ok) throw new Error(stored.refusal);
  // The data is what an interrupted import has left.
  if (stored.value === "importing") return;
  const error = format.validateFormat(stored.value, "the target");
  if (error !== undefined) throw new Error(error);

  const used: string[] = [];
  for (const spec of exportedTables) {
    const { length } = await store.table(spec).list("");
    if (length > 0) used.push(`${spec.name}: ${length}`);
  }
  const soulsFile = await findSoulsFile(deps);
  if (soulsFile && existsSync(soulsFile)) used.push(soulsFile);
  if (used.length > 0) {
    const shown = [...used.slice(0, 6), ...(used.length > 6 ? ["…"] : [])].join(", ");
    throw new Error(
      `the target is not empty (${shown}). A server stores data as soon as it has started once. To delete that data and import, add --replace`,
    );
  }
}

async function replaceData(
  file: FileHandle,
  summary: Summary,
  deps: ProcessDeps,
): Promise<Outcome<void>> {
  const { store, clock, options, print, showProgress } = deps;
  await markFormat(store, "importing");
  await deleteAllEntries(deps);

  let [done, expired] = [0, 0];
  const overflow: string[] = [];
  const put = async (entry: ExportedEntry): Promise<void> => {
    const spec = specOf(entry);
    const nowMs = msOf(clock.nowNs());
    if (entry.writtenMs + spec.keptMs <= nowMs) expired += 1;
    else {
      const writtenMs = Math.min(entry.writtenMs, nowMs);
      const result = await store.table(spec).put(entry.key, entry.value, writtenMs);
      // The export of a running server also has entries that were deleted meanwhile, so it can exceed a capacity.
      const isOversized = (summary.entriesByTable.get(spec.name) ?? 0) > spec.maxEntries;
      if (result === "full" && isOversized) overflow.push(spec.name);
      else if (result !== "stored")
        throw new Error(`the table ${spec.name} cannot be written; the storage may be full`);
    }
    done += 1;
    showProgress(`Importing ${spec.name} (${done} of ${summary.entries} entries)`);
  };
  const batch: ExportedEntry[] = [];
  const flush = async (): Promise<void> => void (await Promise.all(batch.splice(0).map(put)));
  await decodeExport(readFromStart(file), (entry) =>
    batch.push(entry) < concurrency ? undefined : flush(),
  );
  await flush();

  if (options.soulsFile) await updateSoulsFile(store, options.soulsFile);
  await markFormat(store, summary.format);
  const upgraded = await format.upgradeFormat(store, options.soulsFile);
  if (!upgraded.ok) return upgraded;
  const skipped = expired > 0 ? `, and skipped ${expired} that have expired since the export` : "";
  print(`Imported ${done - expired - overflow.length} entries${skipped}.`);
  if (overflow.length === 0) return accept(undefined);
  return refuse(
    `${overflow.length} entries did not fit into full tables (${[...new Set(overflow)].join(", ")}). The rest is usable. An export of a stopped server is smaller`,
  );
}

async function deleteAllEntries({ store, showProgress }: ProcessDeps): Promise<void> {
  for (const spec of exportedTables) {
    const table = store.table(spec);
    const keys = await table.list("");
    await pLimit(concurrency).map(keys, async (key, index) => {
      await table.delete(key);
      showProgress(`Deleting the old ${spec.name} (${index + 1} of ${keys.length} entries)`);
    });
    for await (const _ of table.scan()) throw new Error(`the table ${spec.name} cannot be emptied`);
  }
}

async function markFormat(store: Store, version: format.StoredFormat): Promise<void> {
  if ((await format.writeFormat(store, version)) !== "stored")
    throw new Error("the target cannot be written");
}

function specOf({ table }: ExportedEntry) {
  const spec = exportedTables.find(({ name }) => name === table);
  if (spec !== undefined) return spec;
  throw new Error(`the file is damaged or from a newer version: the table "${table}" is unknown`);
}

/** Otherwise the next start would use the old souls in the file instead of the imported ones. */
async function updateSoulsFile(store: Store, file: string): Promise<void> {
  const { souls = [] } = await openVillageSouls(store, firstVillage);
  const current = readSoulsFile(file);
  // It may be a read-only secret that is correct already.
  if (current.ok && formatSouls(current.value) === formatSouls(souls)) return;
  const written = await writeSoulsFile(file, souls, "replace");
  if (!written.ok) throw new Error(written.refusal);
}

/** Copies a stream into a temporary file without a name, which disappears even if the process is killed. */
async function spool(input: AsyncIterable<Uint8Array>): Promise<FileHandle> {
  const folder = await mkdtemp(join(tmpdir(), "nara-"));
  const file = await open(join(folder, "import"), "w+", 0o600);
  await rm(folder, { recursive: true });
  await writeFile(file, input);
  return file;
}

/** A read stream would close the file when a pass ends early. */
async function* readFromStart(file: FileHandle): AsyncIterable<Uint8Array> {
  for (let position = 0; ; ) {
    const { buffer, bytesRead } = await file.read({ buffer: Buffer.alloc(65_536), position });
    if (bytesRead === 0) return;
    position += bytesRead;
    yield buffer.subarray(0, bytesRead);
  }
}
