/**
 * The stored VAPID key pair, with which the server signs push notifications. It is separate from
 * api/push.ts, so that a command can verify it without loading the push library.
 */

import * as v from "valibot";
import { decodeEntry, type Store } from "./store.ts";
import { tables } from "./tables.ts";

export const vapidEntry = {
  key: "vapid",
  schema: v.object({ publicKey: v.string(), privateKey: v.string() }),
};

/** @throws {StoreError} also if the keys are damaged */
export async function readVapidKeys(store: Store) {
  const stored = await store.table(tables.pushKeys).get(vapidEntry.key);
  return decodeEntry(tables.pushKeys, vapidEntry.schema, stored);
}
