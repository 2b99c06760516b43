/**
 * The names and keys of those who have signed the events in a village's persisted state. Such a name stays
 * reserved, because under another key these events would count as forgeries. The list is a part of that
 * state, so it lasts exactly as long, however long the server or the village has been down.
 */
import { LRUCache } from "lru-cache";
import * as v from "valibot";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { keySchema } from "../../nara/base/schemas.ts";
import type { NameOwner } from "../../relay/base/name-registry.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { createChunkedList } from "./chunked-list.ts";
import { decodeEntry, type Store, type Table } from "./store.ts";
import { tables } from "./tables.ts";

interface Backup {
  readonly table: Table;
  /** The beginning of the village's keys. */
  readonly prefix: string;
}

/**
 * Returns where a village's state is stored. The first village has its own table, so that an attacker who
 * creates many villages cannot use up its capacity.
 */
export function locateBackup(store: Store, village: number): Backup {
  // Both tables are always opened, because a NATS cluster cannot create a table later while one of its
  // nodes is down.
  const [first, others] = [store.table(tables.backup), store.table(tables.villageBackups)];
  return village === firstVillage
    ? { table: first, prefix: "main" }
    : { table: others, prefix: `${village}` };
}

const encode = ({ name, publicKey }: NameOwner): string => `${publicKey} ${JSON.stringify(name)}`;
const lineSchema = v.pipe(
  v.string(),
  v.transform((line) => ({ publicKey: line.split(" ", 1)[0], name: line.replace(/^\S* /, "") })),
  v.object({ publicKey: keySchema, name: v.pipe(v.string(), v.parseJson(), v.string()) }),
);

export const openSignerList = ({ table, prefix }: Backup, clock: Pick<Clock, "nowNs">) =>
  createChunkedList<NameOwner>({
    table,
    clock,
    prefix: `${prefix}/signers`,
    timeOf: () => 0,
    versionOf: encode,
    encode,
    decode(line) {
      const parsed = v.safeParse(lineSchema, line);
      return parsed.success ? parsed.output : undefined;
    },
  });

/** A list may be stale for this long. Whoever it lacks still has an ordinary reservation. */
const cacheTtlMs = 60_000;
const maxCachedVillages = 16;

/**
 * Returns a function that finds a signer's key in the first village or in the signer's own. It rejects
 * with a `StoreError` if it cannot tell.
 */
export function createSignerLookUp(store: Store, clock: Pick<Clock, "nowNs">) {
  const homes = store.table(tables.homes);
  const lists = new LRUCache<number, ReadonlyMap<string, string>>({
    max: maxCachedVillages,
    ttl: cacheTtlMs,
    ttlResolution: 0,
    perf: { now: () => msOf(clock.nowNs()) },
    async fetchMethod(village, _, { options }) {
      const { items } = await openSignerList(locateBackup(store, village), clock).read();
      // Residents that find no list write one as they start.
      if (items.length === 0) options.ttl = 1000;
      return new Map(items.map(({ name, publicKey }) => [name, publicKey]));
    },
    ignoreFetchAbort: true,
  });
  const findIn = async (village: number, name: string) => (await lists.fetch(village))?.get(name);

  return async (name: string): Promise<string | undefined> => {
    const home = decodeEntry(tables.homes, v.number(), await homes.get(name)) ?? firstVillage;
    return (await findIn(firstVillage, name)) ?? findIn(home, name);
  };
}
