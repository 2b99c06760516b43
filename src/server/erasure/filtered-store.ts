/**
 * A view of the store that looks as if the sweep had already run. Reads omit or redact the data of
 * erased naras, and so do writes. Other modules therefore need not know about erasure, and a late
 * write cannot bring erased data back.
 */

import type { Store, Table, WriteResult } from "../store/store.ts";
import { orFailed, purgeEntry } from "./erase.ts";
import { applyRule, type ErasureRule, tablesWithRules } from "./rules.ts";
import { createErasedSet } from "./tombstones.ts";

/** @param tombstones a live set: later changes apply immediately */
export function createFilteredStore(store: Store, tombstones: ReadonlySet<string>): Store {
  const rules = new Map(tablesWithRules.map(({ spec, rule }) => [spec.name, rule]));
  return {
    ...store,
    table(spec) {
      const [table, rule] = [store.table(spec), rules.get(spec.name)];
      return rule ? filterTable(table, rule, tombstones) : table;
    },
  };
}

type Write = (allowed: Uint8Array) => Promise<WriteResult>;

function filterTable(table: Table, rule: ErasureRule, tombstones: ReadonlySet<string>): Table {
  const erased = createErasedSet(tombstones);
  const filter = (key: string, value: Uint8Array | undefined) =>
    value && tombstones.size > 0 ? applyRule(rule, key, value, erased) : value;

  const writeFiltered = async (key: string, value: Uint8Array, write: Write) => {
    const allowed = filter(key, value);
    return allowed === undefined ? "stored" : write(allowed);
  };

  /**
   * The caller's condition refers to the filtered entry, but the store compares it with the stored
   * one. After a conflict, purge the stored entry so that the two agree, and try once more.
   */
  const writeConditionally = async (key: string, value: Uint8Array, write: Write) => {
    const result = await writeFiltered(key, value, write);
    if (result !== "exists" || tombstones.size === 0 || rule.redact === undefined) return result;
    return orFailed(async () => {
      await purgeEntry(table, rule, key, erased);
      return writeFiltered(key, value, write);
    });
  };

  return {
    ...table,
    get: async (key) => filter(key, await table.get(key)),
    // A listing reads no values, so it includes entries that only their value hides from `get`.
    list: async (prefix) =>
      (await table.list(prefix)).filter((key) => !rule.matchesKey?.(key, erased)),
    async *scan(onDamaged) {
      for await (const entry of table.scan(onDamaged)) {
        const value = filter(entry.key, entry.value);
        if (value !== undefined) yield { ...entry, value };
      }
    },
    put: (key, value, writtenMs) =>
      writeFiltered(key, value, (allowed) => table.put(key, allowed, writtenMs)),
    create: (key, value) => writeConditionally(key, value, (allowed) => table.create(key, allowed)),
    replace: (key, expected, value) =>
      writeConditionally(key, value, (allowed) => table.replace(key, expected, allowed)),
  };
}
