/**
 * Erases naras (permanently deletes their data) in a running server (docs/explanation/erasure.md).
 *
 * An erased nara leaves two tombstones in the store: the SHA-256 of its name and of its public key.
 * The tombstones stop the nara's devices from uploading data again, and stop other keys from taking
 * its name. A tombstone's value is the time of the erasure in Unix milliseconds.
 *
 * Each server holds all tombstones in memory. When a server learns of new tombstones, it filters
 * its writes to the store, notifies listeners so that they invalidate their caches, and purges the
 * store (deletes or redacts the entries about erased naras).
 *
 * A purge is idempotent and covers all tombstones. It also runs at startup, to complete an erasure
 * that a crash has interrupted. Erasures that arrive during a purge are coalesced into the next
 * one.
 */

import pLimit from "p-limit";
import { createListeners } from "../../nara/base/listeners.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel, Clock, Log } from "../../nara/base/ports.ts";
import { sha256Hex } from "../../nara/codec/sha256.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { limits } from "../base/limits.ts";
import type { Bus } from "../cluster/bus.ts";
import { type Store, tables, type WriteResult } from "../store/store.ts";
import { type NaraSet, purge, withWriteFilter } from "./purge.ts";

export type Erasures = Awaited<ReturnType<typeof openErasures>>;

export interface ErasuresDeps {
  readonly store: Store;
  readonly bus: Bus;
  readonly clock: Pick<Clock, "after">;
  readonly log: Log;
}

/** Resolves when the tombstones are loaded. The first purge continues in the background. */
export async function openErasures({ store, bus, clock, log }: ErasuresDeps) {
  const tombstones = new Set<string>();
  const erased = createErasedSet(tombstones);
  const changes = createListeners<void>();
  const stopping = new AbortController();
  let isPurgeDue = false;
  const purgeMutex = pLimit(1);
  let cancelReload: Cancel | undefined;

  const purgeIfDue = async (): Promise<void> => {
    if (!isPurgeDue) return;
    isPurgeDue = false;
    if ((await purge(store, erased, { signal: stopping.signal })) || stopping.signal.aborted)
      return;
    isPurgeDue = true;
    const text = "some data of erased naras could not be deleted; retrying in a few minutes";
    log({ level: "error", service: "erasure", text });
  };

  const add = (keys: readonly string[]): void => {
    const sizeBefore = tombstones.size;
    for (const key of keys) tombstones.add(key);
    if (tombstones.size > sizeBefore) {
      isPurgeDue = true;
      changes.notify();
    }
    void purgeMutex(purgeIfDue);
  };

  /**
   * Reloads the tombstones from the store, to drop expired ones and to find any whose bus message
   * was lost.
   */
  const reload = async (): Promise<void> => {
    const earlier = [...tombstones];
    const stored = new Set(await store.table(tables.erasures).list(""));
    if (stopping.signal.aborted) return;
    for (const key of earlier) if (!stored.has(key)) tombstones.delete(key);
    add([...stored]);
    cancelReload = clock.after(limits.server.tombstoneReloadMs, () => void reload());
  };

  const subscription = bus.subscribe(
    tombstoneSubject,
    (message) => void add(fromUtf8(message).split("\n")),
  );
  await reload();

  return {
    ...erased,
    has: (name: string, publicKey?: string) =>
      erased.hasName(name) || (publicKey !== undefined && erased.hasKey(publicKey)),
    onChange: changes.add,
    /**
     * The store that the rest of the server must use. It discards or redacts writes about erased
     * naras.
     */
    store: withWriteFilter(store, () => (tombstones.size > 0 ? erased : undefined)),
    stop() {
      stopping.abort();
      subscription.cancel();
      cancelReload?.();
    },
  };
}

export interface ErasureTarget {
  readonly name: string;
  /** The public key in base64. Undefined if no key has proven ownership of the name. */
  readonly publicKey: string | undefined;
}

export interface TombstoneDeps {
  readonly store: Store;
  readonly bus: Pick<Bus, "publish">;
  readonly clock: Pick<Clock, "nowNs">;
}

/** The bus subject for new tombstones. A message contains their keys, one per line. */
const tombstoneSubject = "erasures";

const nameTombstone = (name: string): string => `name ${sha256Hex(name)}`;
const keyTombstone = (publicKey: string): string => `key ${sha256Hex(publicKey)}`;

const tombstonesOf = ({ name, publicKey }: ErasureTarget): readonly string[] =>
  publicKey === undefined ? [nameTombstone(name)] : [nameTombstone(name), keyTombstone(publicKey)];

/** Returns a live view of the naras that have a tombstone in the given set. */
export const createErasedSet = (tombstones: ReadonlySet<string>): NaraSet => ({
  hasName: (name) => tombstones.size > 0 && tombstones.has(nameTombstone(name)),
  hasKey: (publicKey) => tombstones.size > 0 && tombstones.has(keyTombstone(publicKey)),
});

/**
 * Writes a nara's tombstones, and notifies all running servers, which then purge its data. If one
 * write fails, the other is rolled back.
 */
export async function writeTombstones(
  { store, bus, clock }: TombstoneDeps,
  nara: ErasureTarget,
): Promise<WriteResult> {
  const table = store.table(tables.erasures);
  const value = utf8(String(msOf(clock.nowNs())));
  const created: string[] = [];
  for (const key of tombstonesOf(nara)) {
    const result = await table.create(key, value);
    if (result === "stored") created.push(key);
    else if (result !== "exists") {
      for (const earlier of created) await table.delete(earlier);
      return result;
    }
  }
  bus.publish(tombstoneSubject, utf8(tombstonesOf(nara).join("\n")));
  return "stored";
}

/** Returns when a name was erased, in Unix milliseconds, or undefined if it has no tombstone. */
export async function readErasureTime(store: Store, name: string): Promise<number | undefined> {
  const stored = await store.table(tables.erasures).get(nameTombstone(name));
  return stored && Number(fromUtf8(stored));
}

/**
 * Returns whether a name and a key belonged to the same erased nara, which is the case if their
 * tombstones have the same timestamp.
 */
export async function wereErasedTogether(
  store: Store,
  name: string,
  publicKey: string,
): Promise<boolean> {
  const stored = await store.table(tables.erasures).get(keyTombstone(publicKey));
  return stored !== undefined && Number(fromUtf8(stored)) === (await readErasureTime(store, name));
}
