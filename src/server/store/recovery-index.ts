/**
 * The index of recovery entries by owner. The entries themselves are stored under the hash of their
 * recovery key. An index entry has the key `OWNER ID` and no value. It is written before its
 * recovery entry and deleted after it, so it may point to an entry that its owner no longer has.
 */

import type { Store } from "./store.ts";
import { tables } from "./tables.ts";

export const addRecoveryId = (store: Store, owner: string, id: string) =>
  store.table(tables.recoveryIndex).put(`${owner} ${id}`, new Uint8Array());

export const removeRecoveryId = (store: Store, owner: string, id: string) =>
  store.table(tables.recoveryIndex).delete(`${owner} ${id}`);

export async function listRecoveryIds(store: Store, owner: string): Promise<readonly string[]> {
  const keys = await store.table(tables.recoveryIndex).list(`${owner} `);
  return keys.map((key) => key.slice(owner.length + 1));
}
