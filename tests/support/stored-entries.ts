import { createSystemClock } from "../../src/adapters/clock.ts";
import { fromUtf8 } from "../../src/nara/codec/utf8.ts";
import { unwrap } from "../../src/nara/testing/unwrap.ts";
import { shareDataFolder } from "../../src/server/store/data-folder.ts";
import { defaultMaxUsers, type TableSpec } from "../../src/server/store/tables.ts";

/** Reads a table in a data folder as text, by key. A server may be using the folder. */
export async function entriesIn(folder: string, spec: TableSpec): Promise<Record<string, string>> {
  const deps = { folder, clock: createSystemClock(), log() {}, maxUsers: defaultMaxUsers };
  const store = await unwrap(shareDataFolder(deps));
  const entries: Record<string, string> = {};
  for await (const { key, value } of store.table(spec).scan()) entries[key] = fromUtf8(value);
  await store.close();
  return entries;
}
