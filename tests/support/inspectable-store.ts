/** An in-memory server store that tests can search, wipe and roll back. */
import type { Clock } from "../../src/nara/base/ports.ts";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { createMemoryStore } from "../../src/server/store/memory-store.ts";
import type { Table } from "../../src/server/store/store.ts";
import type { TableSpec } from "../../src/server/store/tables.ts";

type Snapshot = { table: Table; key: string; value: Uint8Array }[];

export function createInspectableStore(clock: Clock) {
  const everWritten: string[] = [];
  const tables = new Map<string, Table>();
  const store = createMemoryStore(clock);
  const record = (key: string, value: Uint8Array): Uint8Array => {
    everWritten.push(key, fromUtf8(value));
    return value;
  };

  const snapshot = async (): Promise<Snapshot> => {
    const entries: Snapshot = [];
    for (const table of tables.values())
      for (const key of await table.list(""))
        entries.push({ table, key, value: (await table.get(key))! });
    return entries;
  };

  return {
    ...store,
    table(spec: TableSpec): Table {
      const table = store.table(spec);
      const recording: Table = tables.get(spec.name) ?? {
        ...table,
        put: (key, value, writtenMs) => table.put(key, record(key, value), writtenMs),
        create: (key, value) => table.create(key, record(key, value)),
        replace: (key, expected, value) => table.replace(key, expected, record(key, value)),
      };
      tables.set(spec.name, recording);
      return recording;
    },
    /** Every key and value that was ever written, including deleted ones. */
    everWritten,
    snapshot,
    /** Replaces the content of the store with a snapshot. An empty snapshot wipes the store. */
    async restore(entries: Snapshot): Promise<void> {
      for (const { table, key } of await snapshot()) await table.delete(key);
      for (const { table, key, value } of entries) await table.put(key, value);
    },
  };
}

/** Joins the texts, together with the decoded form of every long base64 run in them. */
export const searchableText = (texts: readonly string[]): string =>
  texts
    .flatMap((text) => [
      text,
      ...(text.match(/[\w+/]{40,}/g) ?? []).map((data) =>
        Buffer.from(data, "base64").toString("latin1"),
      ),
    ])
    .join("\n");
