/**
 * The records of erased naras, in the table `erasures`. They contain only SHA-256 hashes.
 *
 * | key | value | meaning |
 * |---|---|---|
 * | `name HASH` | Unix milliseconds | Tombstone: no other key may take this name. |
 * | `key HASH` | Unix milliseconds | Tombstone: this public key may store nothing again. |
 * | `pending MILLISECONDS name HASH key HASH` | empty | An erasure that has not been swept yet. |
 *
 * The store has no transactions, so the pending record is a write-ahead record: that one write
 * commits an erasure, and counts as both tombstones.
 */

import { sha256Hex } from "#sha256";
import { fingerprintLength } from "../../app/base/removals.ts";
import { BoundedMap } from "../../nara/base/bounded-map.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { isValidPeerName } from "../../nara/identity/names.ts";
import type { Store, WriteResult } from "../store/store.ts";
import { tables } from "../store/tables.ts";

export interface ErasureTarget {
  readonly name: string;
  /** The public key in base64. Undefined if no key has proven ownership of the name. */
  readonly publicKey: string | undefined;
}

/**
 * A set of naras. Names and public keys are looked up separately, because a name can be chosen to
 * look like a key.
 */
export interface NaraSet {
  hasName(name: string): boolean;
  hasKey(publicKey: string): boolean;
}

export interface PendingErasure {
  readonly atMs: number;
  readonly tombstones: readonly string[];
}

export interface ErasureRecords {
  /** All tombstones, including those of the pending erasures. */
  readonly tombstones: ReadonlySet<string>;
  readonly pending: readonly PendingErasure[];
}

/** The bus subject for new tombstones. A message contains their keys, one per line. */
export const tombstoneSubject = "erasures";

const nameTombstone = (name: string): string => `name ${sha256Hex(name)}`;
const keyTombstone = (publicKey: string): string => `key ${sha256Hex(publicKey)}`;

/** Returns the fingerprint of the name or key that a tombstone stands for. */
export const fingerprintIn = (tombstone: string): string =>
  tombstone.slice(tombstone.indexOf(" ") + 1).slice(0, fingerprintLength);

export const tombstonesOf = ({ name, publicKey }: ErasureTarget): readonly string[] =>
  publicKey === undefined ? [nameTombstone(name)] : [nameTombstone(name), keyTombstone(publicKey)];

export const pendingKeyOf = ({ atMs, tombstones }: PendingErasure): string =>
  ["pending", atMs, ...tombstones].join(" ");

const parsePendingKey = (key: string): PendingErasure => ({
  atMs: Number(key.split(" ")[1]),
  tombstones: key.match(/(name|key) \w+/g) ?? [],
});

/** Returns a live view of the naras that have a tombstone in the given set. */
export function createErasedSet(tombstones: ReadonlySet<string>): NaraSet {
  // Each event is checked, and a village's events repeat the same few names. Erased ones are not kept.
  const cache = new BoundedMap<string, string>(4096);
  return {
    hasName(name) {
      if (tombstones.size === 0) return false;
      const tombstone = cache.get(name) ?? nameTombstone(name);
      const isErased = tombstones.has(tombstone);
      if (isErased || !isValidPeerName(name)) cache.delete(name);
      else cache.set(name, tombstone);
      return isErased;
    },
    hasKey: (publicKey) => tombstones.size > 0 && tombstones.has(keyTombstone(publicKey)),
  };
}

/** Reads all records with a single listing of keys. */
export async function readErasureRecords(store: Store): Promise<ErasureRecords> {
  const tombstones = new Set<string>();
  const pending: PendingErasure[] = [];
  for (const key of await store.table(tables.erasures).list("")) {
    if (key.startsWith("pending ")) pending.push(parsePendingKey(key));
    else tombstones.add(key);
  }
  for (const key of pending.flatMap((erasure) => erasure.tombstones)) tombstones.add(key);
  return { tombstones, pending };
}

/** Writes the tombstones of an erasure, unless they exist. */
export async function writeTombstones(
  store: Store,
  { atMs, tombstones }: PendingErasure,
): Promise<Exclude<WriteResult, "exists">> {
  for (const key of tombstones) {
    const result = await store.table(tables.erasures).create(key, utf8(String(atMs)));
    if (result === "full" || result === "failed") return result;
  }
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
