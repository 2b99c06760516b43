/**
 * An erased nara leaves two tombstones in the store: the SHA-256 of its name, and that of its public key.
 * They keep its devices from uploading it again, and other keys from taking its name. The value of a
 * tombstone is the time of the erasure, in Unix milliseconds.
 */
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { sha256Hex } from "../../nara/codec/sha256.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Store, WriteResult } from "../store/store.ts";
import { tables } from "../store/tables.ts";

export interface ErasureTarget {
  readonly name: string;
  /** Base64. Undefined if no key has proven the name. */
  readonly publicKey: string | undefined;
}

/** A set of naras. Names and keys are separate, because a user can choose a name that looks like anything. */
export interface NaraSet {
  hasName(name: string): boolean;
  hasKey(publicKey: string): boolean;
}

export interface TombstoneDeps {
  readonly store: Store;
  readonly bus: Pick<Bus, "publish">;
  readonly clock: Pick<Clock, "nowNs">;
}

/** A message is the keys of new tombstones, one in each line. */
export const tombstoneSubject = "erasures";

const nameTombstone = (name: string): string => `name ${sha256Hex(name)}`;
const keyTombstone = (publicKey: string): string => `key ${sha256Hex(publicKey)}`;

export const tombstonesOf = ({ name, publicKey }: ErasureTarget): readonly string[] =>
  publicKey === undefined ? [nameTombstone(name)] : [nameTombstone(name), keyTombstone(publicKey)];

/** A live view of the naras that have these tombstones. */
export const narasWith = (tombstones: ReadonlySet<string>): NaraSet => ({
  hasName: (name) => tombstones.size > 0 && tombstones.has(nameTombstone(name)),
  hasKey: (publicKey) => tombstones.size > 0 && tombstones.has(keyTombstone(publicKey)),
});

/** Writes both tombstones or none, and tells all running servers, which then purge the nara. */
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

/** Returns Unix milliseconds, or undefined if the name has no tombstone. */
export async function readErasureTime(store: Store, name: string): Promise<number | undefined> {
  const stored = await store.table(tables.erasures).get(nameTombstone(name));
  return stored && Number(fromUtf8(stored));
}

/** Whether the name and the key were those of one erased nara, whose two tombstones have the same time. */
export async function wereErasedTogether(
  store: Store,
  name: string,
  publicKey: string,
): Promise<boolean> {
  const stored = await store.table(tables.erasures).get(keyTombstone(publicKey));
  return stored !== undefined && Number(fromUtf8(stored)) === (await readErasureTime(store, name));
}
