/**
 * Upgrades data and exports from format 3, which spreads what is known about a name over five tables
 * and the villages' lists of signers. Format 4 only gets the current number.
 *
 * The upgrade from format 3 marks the format as "upgrading", creates all rows, and only then deletes the old entries.
 * It never replaces a row. A run that finds some old entries deleted therefore finds all rows in place,
 * so the upgrade can be repeated after a crash, and several servers can run it at once. Where the store
 * has transactions, all of this is one, so that a failure leaves data that the older version opens.
 */

import * as v from "valibot";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { keySchema, parseJsonAs } from "../../nara/base/schemas.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { dayMs } from "../../relay/base/limits.ts";
import { limits } from "../base/limits.ts";
import { onStoreError } from "./failures.ts";
import {
  currentFormat,
  formatBeforeClosedVillages,
  formatKey,
  isUpgradable,
  readFormat,
  type StoredFormat,
  writeFormat,
} from "./format.ts";
import { appearanceSchema, expire, isEmpty, type NameRow, termsMs } from "./name-row.ts";
import { compareAndSwap, encodeJson, type Store, type StoredEntry, StoreError } from "./store.ts";
import { type TableSpec, tables } from "./tables.ts";
import { decodeSummary } from "./village-state.ts";

const oldTable = (name: string, days: number): TableSpec => ({
  name,
  ttlMs: days * dayMs,
  maxEntries: Number.POSITIVE_INFINITY,
});
const names = oldTable("names", 7);
const homes = oldTable("homes", 90);
/** Also has the recent guests of each website, under keys that contain a space. */
const metLooks = oldTable("met-looks", 90);
const embeddedLooks = oldTable("embedded-looks", 365);

/** The tables that only format 3 has. */
export const oldTables = [names, homes, metLooks, embeddedLooks];

const registrationSchema = v.object({
  key: keySchema,
  village: v.optional(v.number()),
  renewedAtMs: v.number(),
});
const looksSchema = v.object({
  ...appearanceSchema.entries,
  publicKey: v.string(),
  nickname: v.optional(v.string()),
});

export const stateTables: readonly TableSpec[] = [tables.backup, tables.villageBackups];
export const isSignerList = (key: string): boolean => key.split("/")[1] === "signers";

/** The operations of a batch share a commit, and only one batch is in memory at a time. */
async function inBatches<Item>(items: readonly Item[], run: (item: Item) => Promise<unknown>) {
  const size = 500;
  for (let start = 0; start < items.length; start += size)
    await Promise.all(items.slice(start, start + size).map(run));
}

/** What format 3 has about one name. */
interface OldRecords {
  readonly entries: Map<TableSpec, { readonly text: string; readonly untilMs: number }>;
  /** The key in each list of signers, by the prefix of that village's state. */
  readonly signed: Record<string, string>;
}

export interface ConvertedTable {
  keys(): Iterable<string>;
  get(key: string): Uint8Array | undefined;
}

/** Collects entries of format 3 in any order, and writes what replaces them. */
export function createConverter(nowMs: number) {
  const byName = new Map<string, OldRecords>();
  const guests = new Map<string, Uint8Array>();
  const recordsOf = (name: string): OldRecords => {
    const records = byName.get(name) ?? { entries: new Map(), signed: {} };
    byName.set(name, records);
    return records;
  };

  const encodeRow = (name: string): Uint8Array | undefined => {
    const records = byName.get(name);
    const row = records && toRow(records, nowMs);
    return row && (row === "damaged" || !isEmpty(row)) ? encodeJson(row) : undefined;
  };

  return {
    /** The tables that replace the old entries. Some of their keys may have no value. */
    converted: new Map<TableSpec, ConvertedTable>([
      [tables.naras, { keys: () => byName.keys(), get: encodeRow }],
      [tables.guests, guests],
    ]),
    /** Takes an entry that has not expired. Returns false if the current format has it too. */
    take(spec: TableSpec, { key, value, writtenMs }: StoredEntry): boolean {
      if (stateTables.includes(spec) && isSignerList(key)) {
        for (const signer of fromUtf8(value).split("\n").map(decodeSummary))
          if (signer) recordsOf(signer.name).signed[key.split("/")[0] ?? ""] = signer.publicKey;
        return true;
      }
      if (spec === metLooks && key.includes(" ")) guests.set(key, value);
      else if (spec === tables.registrations || oldTables.includes(spec))
        recordsOf(key).entries.set(spec, {
          text: fromUtf8(value),
          untilMs: writtenMs + spec.ttlMs,
        });
      return oldTables.includes(spec);
    },
    /** @throws {StoreError} */
    async write(store: Store): Promise<void> {
      const create = async (spec: TableSpec, key: string, value: Uint8Array): Promise<void> => {
        const result = await store.table(spec).create(key, value);
        if (result === "failed" || (result === "full" && spec === tables.naras))
          throw new StoreError(`the table ${spec.name} cannot be written; the storage may be full`);
      };
      await inBatches([...byName.keys()], async (name) => {
        const value = encodeRow(name);
        if (value) await create(tables.naras, name, value);
      });
      for (const [key, value] of guests) await create(tables.guests, key, value);
    },
  };
}

/** A name whose owner cannot be told gets a damaged row, because it is not free. */
function toRow({ entries, signed }: OldRecords, nowMs: number): NameRow | "damaged" {
  const parse = <Value>(spec: TableSpec, schema: v.GenericSchema<unknown, Value>) =>
    parseJsonAs(schema, entries.get(spec)?.text ?? "null");
  const reserved = entries.get(names)?.text;
  const usedKey = v.is(keySchema, reserved) ? reserved : undefined;
  const registration = parse(tables.registrations, registrationSchema);
  const village = parse(homes, v.number()) ?? registration?.village;
  const [met, embedded] = [parse(metLooks, looksSchema), parse(embeddedLooks, looksSchema)];
  const homeKey = entries.has(homes) ? signed[String(village)] : undefined;
  const owner = usedKey ?? registration?.key ?? signed.main ?? homeKey;
  if (owner === undefined && (entries.has(names) || entries.has(tables.registrations)))
    return "damaged";

  const key = owner ?? met?.publicKey ?? embedded?.publicKey;
  const untilOf = (spec: TableSpec): number => entries.get(spec)?.untilMs ?? 0;
  const ifOwn = (other: string | undefined, untilMs: number): number =>
    other !== undefined && other === key ? untilMs : 0;
  const looks = [met, embedded].find((found) => found?.publicKey === key);
  const row = {
    key,
    untilMs: {
      used: ifOwn(usedKey, untilOf(names)),
      registered: ifOwn(registration?.key, untilOf(tables.registrations)),
      signedInFirst: ifOwn(signed.main, nowMs + termsMs.signedInFirst),
      // Format 3 finds the list of another village only while the assignment lasts.
      signedAtHome: ifOwn(homeKey, untilOf(homes)),
      housed: untilOf(homes),
      met: ifOwn(met?.publicKey, untilOf(metLooks)),
      embedded: ifOwn(embedded?.publicKey, untilOf(embeddedLooks)),
    },
    renewalDueMs: registration && registration.renewedAtMs + limits.api.renewalMs,
    village,
    appearance: looks && v.parse(appearanceSchema, looks),
    nickname: looks?.nickname,
  };
  return expire(row, nowMs);
}

export interface UpgradeDeps {
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
  isServerRunning(): Promise<boolean>;
  notify(text: string): void;
}

/**
 * Upgrades the store if it has format 3 or 4. Any other format is left to `ensureFormat`.
 *
 * @throws {StoreError}
 */
export async function upgradeFormat(deps: UpgradeDeps): Promise<Result<void>> {
  const { store, clock } = deps;
  const format = await readFormat(store);
  if (!format.ok) return format;
  if (!(await needsUpgrade(store, format.value))) return ok(undefined);
  const isInUse = format.value !== "upgrading" && (await deps.isServerRunning());
  if (format.value === formatBeforeClosedVillages)
    return isInUse ? err(inUseError) : renumberFormat(deps);
  if (!isInUse)
    deps.notify(`upgrading the data to format ${currentFormat}, which can take minutes`);
  // Reading comes first, so that damaged data keeps its format.
  const converter = isInUse ? undefined : await readOldEntries(store, msOf(clock.nowNs()));
  const latest = await readFormat(store);
  if (!latest.ok || latest.value !== format.value) return upgradeFormat(deps);
  if (converter === undefined) return err(inUseError);
  // A start also lists tables, and must not be the first to notice that one is unreadable.
  for (const spec of Object.values(tables)) await store.table(spec).list("");

  const convert = async (): Promise<"converted" | "overtaken"> => {
    await store.probe?.();
    const previous = format.value === undefined ? undefined : utf8(String(format.value));
    const meta = store.table(tables.meta);
    const marked = await compareAndSwap(meta, formatKey, previous, utf8("upgrading"));
    if (marked === "exists") return "overtaken";
    if (marked === "stored") {
      await converter.write(store);
      await deleteOldEntries(store);
      if ((await writeFormat(store, currentFormat)) === "stored") return "converted";
    }
    throw new StoreError("the storage may be full");
  };
  const outcome = await (store.atomically?.(convert) ?? convert()).catch(
    onStoreError((error) => error),
  );
  if (outcome === "converted") return ok(undefined);
  if (outcome === "overtaken") return upgradeFormat(deps);
  const left = await readFormat(store);
  const consequence =
    left.ok && left.value === format.value && left.value !== "upgrading"
      ? "The data is unchanged"
      : "The upgrade is unfinished, and resumes at the next start. The older version cannot open the data";
  return err(`the data cannot be upgraded: ${store.outage() ?? outcome.message}. ${consequence}`);
}

async function renumberFormat(deps: UpgradeDeps): Promise<Result<void>> {
  const { store } = deps;
  deps.notify(`upgrading the data to format ${currentFormat}`);
  const [previous, next] = [utf8(String(formatBeforeClosedVillages)), utf8(String(currentFormat))];
  const written = await compareAndSwap(store.table(tables.meta), formatKey, previous, next);
  if (written === "exists") return upgradeFormat(deps);
  return written === "stored"
    ? ok(undefined)
    : err(`the data cannot be upgraded: ${store.outage() ?? "the storage may be full"}`);
}

export const inUseError =
  "the data must be upgraded first, but an older version is using it. Stop all servers, or wait 20 seconds if one has crashed";

export const needsUpgrade = async (store: Store, format: StoredFormat | undefined) =>
  format === undefined ? lacksRows(store) : isUpgradable(format);

/** Recognises data of format 3 that has lost its format version, as it can in a repair. */
async function lacksRows(store: Store): Promise<boolean> {
  const hasEntries = async (spec: TableSpec) => (await store.table(spec).usage()).entries > 0;
  return (await hasEntries(tables.registrations)) && !(await hasEntries(tables.naras));
}

export async function readOldEntries(store: Store, nowMs: number) {
  const converter = createConverter(nowMs);
  for (const spec of [...oldTables, tables.registrations])
    for await (const entry of store.table(spec).scan()) converter.take(spec, entry);
  for (const spec of stateTables)
    for (const key of (await store.table(spec).list("")).filter(isSignerList)) {
      const value = await store.table(spec).get(key);
      if (value) converter.take(spec, { key, value, writtenMs: nowMs });
    }
  return converter;
}

/** @throws {StoreError} */
export async function deleteOldEntries(store: Store): Promise<void> {
  for (const spec of [...oldTables, ...stateTables]) {
    const table = store.table(spec);
    const keys = (await table.list("")).filter(oldTables.includes(spec) ? Boolean : isSignerList);
    await inBatches(keys, (key) => table.delete(key));
  }
}
