/**
 * Defers the upgrade of old data until its first change, because an upgrade cannot be undone.
 *
 * Until then, reads get the converted entries from memory. If a command only reads, or refuses before
 * it writes, the older version can still open the data. So do any read that may fail before the first write.
 */

import { isDeepStrictEqual } from "node:util";
import { msOf } from "../../nara/base/nanoseconds.ts";
import { err, ok, type Result } from "../../nara/base/result.ts";
import { onStoreError } from "./failures.ts";
import { formatBeforeClosedVillages, readUsableFormat } from "./format.ts";
import { type Store, StoreError, type Table, type WriteResult } from "./store.ts";
import type { TableSpec } from "./tables.ts";
import {
  type ConvertedTable,
  inUseError,
  isSignerList,
  needsUpgrade,
  readOldEntries,
  stateTables,
  type UpgradeDeps,
  upgradeFormat,
} from "./upgrade-format.ts";

type TableReader = Pick<Table, "get" | "list" | "scan" | "usage">;

/**
 * Returns a store whose entries have the current format, or an error if the data is unusable. The
 * cause of a failed upgrade goes to `notify`, and the write that needed it fails.
 *
 * @throws {StoreError}
 */
export async function deferUpgrade(deps: UpgradeDeps): Promise<Result<Store>> {
  const { store } = deps;
  const format = await readUsableFormat(store);
  if (!format.ok) return format;
  if (!(await needsUpgrade(store, format.value))) return ok(store);
  if (format.value === "upgrading") {
    // No version can open half-converted data, so there is nothing to preserve.
    const finished = await upgradeFormat(deps);
    return finished.ok ? ok(store) : finished;
  }
  if (await deps.isServerRunning()) return err(inUseError);

  const nowMs = msOf(deps.clock.nowNs());
  const converter =
    format.value === formatBeforeClosedVillages ? undefined : await readOldEntries(store, nowMs);
  // A server that has started meanwhile may have deleted some of those entries.
  if (!isDeepStrictEqual(await readUsableFormat(store), format)) return deferUpgrade(deps);

  let isUpgraded = false;
  let upgrading: Promise<Result<void>> | undefined;
  const upgrade = async (): Promise<boolean> => {
    upgrading ??= upgradeFormat(deps)
      .catch(onStoreError(({ message }) => err(message)))
      .then((result) => {
        if (!result.ok) deps.notify(result.error);
        return result;
      });
    isUpgraded = (await upgrading).ok;
    return isUpgraded;
  };

  const upgradeOrThrow = async (): Promise<void> => {
    if (!(await upgrade())) throw new StoreError("the data cannot be upgraded");
  };

  const openTable = (spec: TableSpec): Table => {
    const stored = store.table(spec);
    const entries = converter?.converted.get(spec);
    const preview = entries ? readConverted(entries, nowMs) : withoutSignerLists(stored, spec);
    const reader = (): TableReader => (isUpgraded ? stored : preview);
    const write = async (key: string, apply: () => Promise<WriteResult>): Promise<WriteResult> => {
      if (!isUpgraded && (await preview.usage()).ratio >= 1 && !(await preview.get(key)))
        return "full";
      return (await upgrade()) ? apply() : "failed";
    };
    return {
      get: (key) => reader().get(key),
      list: (prefix) => reader().list(prefix),
      scan: (onDamaged) => reader().scan(onDamaged),
      usage: () => reader().usage(),
      put: (key, ...rest) => write(key, () => stored.put(key, ...rest)),
      create: (key, value) => write(key, () => stored.create(key, value)),
      replace: (key, ...rest) => write(key, () => stored.replace(key, ...rest)),
      delete: (key, expected) => upgradeOrThrow().then(() => stored.delete(key, expected)),
    };
  };
  return ok({
    ...store,
    table: (spec) => (isUpgraded ? store.table(spec) : openTable(spec)),
    // A compaction must not preserve what the upgrade deletes.
    compact: () => upgradeOrThrow().then(store.compact),
  });
}

function readConverted(entries: ConvertedTable, writtenMs: number): TableReader {
  const list = async (prefix: string) =>
    [...entries.keys()].filter((key) => key.startsWith(prefix) && entries.get(key));
  return {
    get: async (key) => entries.get(key),
    list,
    async *scan() {
      for (const key of entries.keys()) {
        const value = entries.get(key);
        if (value) yield { key, value, writtenMs };
      }
    },
    usage: async () => ({ entries: (await list("")).length, ratio: 0 }),
  };
}

function withoutSignerLists(table: Table, spec: TableSpec): TableReader {
  if (!stateTables.includes(spec)) return table;
  return {
    get: async (key) => (isSignerList(key) ? undefined : table.get(key)),
    list: async (prefix) => (await table.list(prefix)).filter((key) => !isSignerList(key)),
    async *scan(onDamaged) {
      for await (const entry of table.scan(onDamaged)) if (!isSignerList(entry.key)) yield entry;
    },
    usage: () => table.usage(),
  };
}
