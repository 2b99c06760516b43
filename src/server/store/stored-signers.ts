/**
 * The names and keys of those who have signed the events in a village's persisted state. Such a name stays
 * reserved, because under another key these events would count as forgeries. The list is a part of that
 * state, so it lasts exactly as long, however long the server or the village has been down.
 */
import { LRUCache } from "lru-cache";
import * as v from "valibot";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { unknownLife } from "../../nara/life/evidence.ts";
import { dayMs } from "../../relay/base/limits.ts";
import type { NameOwner } from "../../relay/base/name-registry.ts";
import { firstVillage } from "../../tunnel/handshake.ts";
import { createChunkedList } from "./chunked-list.ts";
import { decodeSummary, encodeSummary, readOwnerKey } from "./records.ts";
import { decodeEntry, encodeJson, type Store, type Table } from "./store.ts";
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

/** A line is a summary without a life, so erasure treats it like the other lines of the state. */
const encode = (signer: NameOwner): string =>
  encodeSummary({ ...signer, id: undefined, isTrusted: false, life: unknownLife });

const openList = ({ table, prefix }: Backup, clock: Pick<Clock, "nowNs">) =>
  createChunkedList<NameOwner>({
    table,
    clock,
    prefix: `${prefix}/signers`,
    // The list is short, and is read as a whole, so it needs no periods.
    timeOf: () => 0,
    versionOf: encode,
    encode,
    decode: decodeSummary,
  });

interface SignerListDeps {
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
  readonly village: number;
  readonly residents: readonly NameOwner[];
}

/** Opens a village's list for writing. Both methods reject with a `StoreError` if a read fails. */
export function openSignerList(backup: Backup, deps: SignerListDeps) {
  const { store, clock, village, residents } = deps;
  const list = openList(backup, clock);
  let listed = new Map<string, string>();
  const setListed = (signers: readonly NameOwner[]): void => {
    listed = new Map([...signers, ...residents].map(({ name, publicKey }) => [name, publicKey]));
  };

  /** The look-up finds the list through a signer's home, which must therefore not expire. */
  let homesRenewedAtMs = Number.NEGATIVE_INFINITY;
  const renewHomes = async (names: ReadonlySet<string>): Promise<void> => {
    const nowMs = msOf(clock.nowNs());
    if (village === firstVillage || nowMs - homesRenewedAtMs < dayMs) return;
    for (const name of names)
      if ((await readHome(store, name)) === village)
        await store.table(tables.homes).put(name, encodeJson(village));
    homesRenewedAtMs = nowMs;
  };

  return {
    /**
     * Reads the list. If it is missing or damaged, all signers of the stored events count as owners.
     *
     * @param confirmed owners that a crash may have kept from being listed
     */
    async restore(signers: readonly NameOwner[], confirmed: readonly NameOwner[]): Promise<void> {
      const { items, damaged } = await list.read();
      const isLost = items.length === 0 || damaged > 0;
      const names = new Set(items.map(({ name }) => name));
      const owners = isLost
        ? signers
        : [...items, ...confirmed.filter(({ name }) => !names.has(name))];
      setListed(owners);
      if (owners.length > 0) await list.write(owners);
    },
    /**
     * Replaces the list with those signers that own their name. An event alone reserves nothing, or
     * made-up names would cost no quota. Resolves with false if the list could not be stored.
     *
     * @param lasting the signers whose events never expire
     */
    async write(signers: readonly NameOwner[], lasting: ReadonlySet<string>): Promise<boolean> {
      const owners: NameOwner[] = [];
      for (const { name, publicKey } of signers)
        if (listed.get(name) === publicKey || (await readOwnerKey(store, name)) === publicKey)
          owners.push({ name, publicKey });
      setListed(owners);
      await renewHomes(lasting);
      return list.write(owners);
    },
  };
}

const readHome = async (store: Store, name: string): Promise<number> =>
  decodeEntry(tables.homes, v.number(), await store.table(tables.homes).get(name)) ?? firstVillage;

/** A list may be stale for this long. Whoever it lacks still has an ordinary reservation. */
const cacheTtlMs = 60_000;
const maxCachedVillages = 16;

/**
 * Returns a function that finds the key that owns a name: by a reservation, a registration, or as a signer
 * in the first village or its own. It rejects with a `StoreError` if it cannot tell.
 */
export function createOwnerLookUp(store: Store, clock: Pick<Clock, "nowNs">) {
  const lists = new LRUCache<number, ReadonlyMap<string, string>>({
    max: maxCachedVillages,
    ttl: cacheTtlMs,
    ttlResolution: 0,
    perf: { now: () => msOf(clock.nowNs()) },
    async fetchMethod(village, _, { options }) {
      const { items } = await openList(locateBackup(store, village), clock).read();
      // Residents that find no list write one as they start.
      if (items.length === 0) options.ttl = 1000;
      return new Map(items.map(({ name, publicKey }) => [name, publicKey]));
    },
    ignoreFetchAbort: true,
  });
  const findIn = async (village: number, name: string) => (await lists.fetch(village))?.get(name);

  return async (name: string): Promise<string | undefined> =>
    (await readOwnerKey(store, name)) ??
    (await findIn(firstVillage, name)) ??
    findIn(await readHome(store, name), name);
}
