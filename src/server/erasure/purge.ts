/** Applies the erasure rules to a store: to the entries that it has, and to all later writes. */
import type { Store, Table, WriteResult } from "../store/store.ts";
import { type TableId, tables } from "../store/tables.ts";
import { type ErasureRule, erasureRules } from "./erasure-rules.ts";
import type { NaraSet } from "./tombstones.ts";

export interface MatchingEntry {
  readonly tableId: TableId;
  readonly rule: ErasureRule;
  readonly key: string;
  readonly value: Uint8Array;
}

export interface ScanOptions {
  readonly signal?: AbortSignal;
  /** Called for each entry. */
  showProgress?(line: string): void;
}

const tablesWithRules = (Object.keys(tables) as TableId[]).flatMap((tableId) => {
  const rule = erasureRules[tableId];
  return typeof rule === "string" ? [] : { tableId, rule };
});

/** Returns `value` itself, a redacted copy, or undefined if the entry must not exist. */
const applyRule = (rule: ErasureRule, key: string, value: Uint8Array, naras: NaraSet) =>
  rule.matchesKey?.(key, naras) ? undefined : rule.redact ? rule.redact(value, naras) : value;

/** Scans the store for entries that mention the naras. It reads one entry at a time, so it delays nobody. */
export async function* findEntries(
  store: Store,
  naras: NaraSet,
  { signal, showProgress }: ScanOptions,
): AsyncGenerator<MatchingEntry> {
  for (const { tableId, rule } of tablesWithRules) {
    const table = store.table(tables[tableId]);
    const keys = await table.list("");
    for (const [index, key] of keys.entries()) {
      showProgress?.(`searching ${tables[tableId].name}: ${index} of ${keys.length} entries`);
      if (signal?.aborted) return;
      if (rule.redact === undefined && !rule.matchesKey?.(key, naras)) continue;
      const value = await table.get(key);
      if (value !== undefined && applyRule(rule, key, value, naras) !== value)
        yield { tableId, rule, key, value };
    }
  }
}

/** Deletes or redacts all entries that mention the naras. Resolves with whether all writes succeeded. */
export async function purge(store: Store, naras: NaraSet, options: ScanOptions): Promise<boolean> {
  let isComplete = true;
  for await (const { tableId, rule, key } of findEntries(store, naras, options)) {
    if (rule.isRetained) continue;
    if (!(await purgeEntry(store.table(tables[tableId]), rule, key, naras))) isComplete = false;
  }
  return isComplete;
}

/** Compare-and-swap, because the owner of the entry or another purge may write at the same time. */
async function purgeEntry(table: Table, rule: ErasureRule, key: string, naras: NaraSet) {
  for (;;) {
    const value = await table.get(key);
    const redacted = value && applyRule(rule, key, value, naras);
    if (value === undefined || redacted === value) return true;
    if (redacted === undefined) return (await table.delete(key)) || !(await table.get(key));
    const result = await table.replace(key, value, redacted);
    if (result !== "exists") return result === "stored";
  }
}

/**
 * Returns a store that redacts or discards whatever is written about the naras. So no writer needs to know
 * about erasure: not a request that is under way, and not a friend's device that still lists the key.
 *
 * @param naras returns undefined while there are none
 */
export function withWriteFilter(store: Store, naras: () => NaraSet | undefined): Store {
  const rules = new Map(tablesWithRules.map(({ tableId, rule }) => [tables[tableId].name, rule]));
  return {
    ...store,
    table(spec) {
      const table = store.table(spec);
      const rule = rules.get(spec.name);
      if (rule === undefined || rule.isRetained) return table;
      const filter = async (
        key: string,
        value: Uint8Array,
        write: (allowed: Uint8Array) => Promise<WriteResult>,
      ): Promise<WriteResult> => {
        const erased = naras();
        const allowed = erased ? applyRule(rule, key, value, erased) : value;
        return allowed === undefined ? "stored" : write(allowed);
      };
      return {
        ...table,
        put: (key, value, writtenMs) =>
          filter(key, value, (allowed) => table.put(key, allowed, writtenMs)),
        create: (key, value) => filter(key, value, (allowed) => table.create(key, allowed)),
        replace: (key, expected, value) =>
          filter(key, value, (allowed) => table.replace(key, expected, allowed)),
      };
    },
  };
}
