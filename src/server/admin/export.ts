/** `nara-tab export`: writes all data into one file, also while servers are changing it. */
import { chmod, stat } from "node:fs/promises";
import { pipeline } from "node:stream/promises";
import { errorMessage } from "../../nara/base/error-message.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { accept, refuse } from "../../nara/base/outcome.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { errorReason } from "../base/error-code.ts";
import { replaceFile } from "../base/replace-file.ts";
import { readBlocklistFile } from "../entry/blocklist.ts";
import type { Options } from "../options/options.ts";
import { lineOfSoul, readSoulsFile } from "../residents/souls-file.ts";
import { readFormat } from "../store/format.ts";
import type { TableSpec } from "../store/store.ts";
import { encodeJson } from "../store/stored-json.ts";
import { tables } from "../store/tables.ts";
import { parseTarget } from "./blocks.ts";
import type { AdminCommand, ProcessDeps } from "./command.ts";
import { type ExportedEntry, encodeExport } from "./export-file.ts";

/** Leases belong to running servers, and the format version is in the header of the file. */
export const exportedTables: readonly TableSpec[] = Object.values(tables).filter(
  (spec) => spec !== tables.leases && spec !== tables.meta,
);

/** A single server has the souls of its first village in this file. A cluster has them in the table `souls`. */
export const soulsFileOf = ({ nats, souls, soulsFile }: Options): string | undefined =>
  (nats.length === 0 && (souls ?? soulsFile)) || undefined;

/**
 * Data that moves is written to its new place before it is deleted from the old one, and a scan follows the writes
 * to its own table. So nothing is missed if each table is scanned before those that its data moves to: mail moves
 * into segments, and compaction moves segments in both directions between the main and the reserve table.
 */
const scanOrder = [
  ...exportedTables.filter((spec) => spec !== tables.segments && spec !== tables.reserveSegments),
  tables.reserveSegments,
  tables.segments,
  tables.reserveSegments,
];

export const exportCommand: AdminCommand<ProcessDeps> = {
  operands: ["FILE"],
  isReadOnly: true,
  help: "write all data into a file, as a backup or to move it; - is standard output",
  async run({ operands: [file = ""] }, deps) {
    const { stdout, clock, printError, showProgress } = deps;
    if (file === "-" && stdout.isTTY) return refuse("the export is binary. Redirect it to a file");
    const format = await readFormat(deps.store);
    if (!format.ok) return format;
    if (format.value === "importing") return refuse("an import is running");
    const startedMs = msOf(clock.nowNs());
    let count = 0;
    async function* entries() {
      for await (const entry of readEntries(deps, startedMs)) {
        count += 1;
        showProgress(`Exporting ${entry.table} (${count} entries so far)`);
        yield entry;
      }
    }
    const content = encodeExport(entries(), format.value, new Date(startedMs));
    const target = file === "-" ? "standard output" : file;
    try {
      if (file === "-") await pipeline(content, stdout);
      else await writeSecretFile(file, content);
    } catch (error) {
      return refuse(`the export to ${target} failed: ${errorReason(error) ?? errorMessage(error)}`);
    }
    printError(`Exported ${count} entries to ${target}. Keep it secret: it contains private keys.`);
    return accept(undefined);
  },
};

async function* readEntries(deps: ProcessDeps, nowMs: number): AsyncIterable<ExportedEntry> {
  const { store, options } = deps;
  // The second scan of the reserve table adds only what has changed since the first.
  const exportedReserve = new Set<string>();
  for (const spec of scanOrder)
    for await (const entry of store.table(spec).scan()) {
      if (spec === tables.reserveSegments) {
        const version = `${entry.writtenMs} ${entry.key}`;
        if (exportedReserve.has(version)) continue;
        exportedReserve.add(version);
      }
      yield { table: spec.name, ...entry };
    }

  const file = soulsFileOf(options);
  const souls = file === undefined ? accept([]) : readSoulsFile(file);
  if (!souls.ok) throw new Error(souls.refusal);
  const value = utf8(souls.value.map(lineOfSoul).join(""));
  if (value.length > 0)
    yield { table: tables.souls.name, key: String(firstVillage), writtenMs: nowMs, value };
  if (options.blocklist !== undefined) yield* readFileBlocks(options.blocklist, deps, nowMs);
}

/** The lines of the blocklist file become ordinary blocks, because the target may have no such file. */
async function* readFileBlocks(
  file: string,
  { store, printError }: ProcessDeps,
  nowMs: number,
): AsyncIterable<ExportedEntry> {
  const lines = readBlocklistFile(file, printError);
  if (lines === undefined) throw new Error(`${file} cannot be read`);
  const stored = new Set(await store.table(tables.blocks).list(""));
  const value = encodeJson({ atMs: nowMs });
  for (const target of lines.map(parseTarget))
    if (target.ok && !stored.has(target.value))
      yield { table: tables.blocks.name, key: target.value, writtenMs: nowMs, value };
}

/** An earlier export stays until the new one is complete. */
async function writeSecretFile(file: string, content: AsyncIterable<Uint8Array>) {
  // The new file inherits the mode of the one that it replaces.
  const existing = await stat(file).catch(() => undefined);
  if (existing?.isFile()) await chmod(file, 0o600);
  await replaceFile(file, content, 0o600);
}
