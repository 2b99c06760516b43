/**
 * The sync and recovery handlers of the server API (docs/explanation/user-data.md). The server
 * stores user data as opaque encrypted segments, and souls that are wrapped (encrypted) with a
 * recovery key.
 */

import * as v from "valibot";
import { apiLimits } from "../../app/base/server-api.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { err, ok } from "../../nara/base/result.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { erasedMarker } from "../../shared/server-contract.ts";
import { growthOf } from "../store/capacity.ts";
import { addRecoveryId, removeRecoveryId } from "../store/recovery-index.ts";
import {
  compareAndSwap,
  createKeyQueues,
  decodeEntry,
  encodeJson,
  type Store,
  type WriteResult,
} from "../store/store.ts";
import { tables } from "../store/tables.ts";
import {
  type ApiHandlers,
  currentMonth,
  type RenewRegistration,
  type SetAsideDeps,
  setAside,
  toWriteResponse,
} from "./handler.ts";

export interface SyncDeps extends SetAsideDeps {
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
  readonly renewRegistration: RenewRegistration;
}

type SyncHandlers = ApiHandlers<"sync.list" | "sync.read" | "sync.append">;

const segmentTables = (store: Store) =>
  [store.table(tables.segments), store.table(tables.reserveSegments)] as const;

/**
 * Creates the handlers for segments. A segment is stored under the key `OWNER ID BYTES`, so a key
 * listing is enough to compute a user's usage.
 *
 * A new segment is stored before the segments that it replaces are deleted, which needs a free
 * slot. If the main table is full, an append that does not increase usage goes to an overflow
 * table, the reserve. Users can then still delete data, which they do by appending a smaller
 * replacement.
 */
export function createSyncHandlers(deps: SyncDeps): SyncHandlers {
  const { store, renewRegistration, metrics } = deps;
  const [main, reserve] = segmentTables(store);
  /** A mutex per user, because an append counts the segments before it writes. */
  const { enqueue } = createKeyQueues();

  const append: SyncHandlers["sync.append"] = async ({ id, data, replaces }, caller) => {
    const segments = await listSegments(store, caller.key);
    const obsolete = new Set(replaces);
    const replaced = segments.filter((segment) => segment.id !== id && obsolete.has(segment.id));
    const isRetry = segments.some((segment) => segment.id === id);
    const growth = {
      entries: (isRetry ? 0 : 1) - replaced.length,
      bytes: replaced.reduce((sum, { bytes }) => sum - bytes, isRetry ? 0 : data.length),
    };
    if (growth.entries > 0 && segments.length >= apiLimits.segments) return err("quota");

    const newKey = `${caller.key} ${id} ${data.length}`;
    const storeSegment = async (): Promise<WriteResult> => {
      const result = await main.put(newKey, utf8(data));
      const isGrowing = growth.entries > 0 || growth.bytes > 0;
      return result === "full" && !isGrowing ? reserve.put(newKey, utf8(data)) : result;
    };
    const result = await caller.quota.write("segments", growth, async () => {
      const stored = isRetry ? "stored" : await storeSegment();
      if (stored !== "stored") return stored;
      // A deletion that rejects may have been applied, so the new segment must then stay.
      const deleted = await Promise.all(replaced.map(({ table, key }) => table.delete(key)));
      if (deleted.every(Boolean)) return "stored";
      // An append on another server has deleted some of them first, and was credited for them. If
      // it has deleted all, undo this append. Otherwise such races could add segments for free.
      if (!isRetry && !deleted.some(Boolean))
        await Promise.all([main.delete(newKey), reserve.delete(newKey)]);
      return "failed";
    });
    const response = toWriteResponse(result);
    if (!response.ok) return response;
    metrics.add("sync_bytes", data.length, "upload");
    renewRegistration(caller);
    const others = segments.filter((segment) => segment.id !== id && !obsolete.has(segment.id));
    return ok({ ids: [...others.map((segment) => segment.id), id] });
  };

  return {
    async "sync.list"(_params, caller) {
      const segments = await enqueue(caller.key, () => listSegments(store, caller.key));
      if (segments.length > 0) renewRegistration(caller);
      return ok(segments.map(({ id }) => id));
    },
    async "sync.read"({ id }, caller) {
      const [segment] = await listSegments(store, `${caller.key} ${id}`);
      const data = await segment?.table.get(segment.key).catch(setAside(deps, "sync", "failed"));
      if (data === "failed") return ok({ unreadable: id });
      metrics.add("sync_bytes", data?.length ?? 0, "download");
      return ok(data === undefined ? null : fromUtf8(data));
    },
    "sync.append": (params, caller) => enqueue(caller.key, () => append(params, caller)),
  };
}

/**
 * Renews the TTL of all of a user's segments by rewriting them. Resolves with whether that
 * succeeded for every segment.
 */
export async function renewSegments(
  deps: SetAsideDeps & Pick<SyncDeps, "store">,
  owner: string,
): Promise<boolean> {
  let isComplete = true;
  for (const { table, key } of await listSegments(deps.store, owner)) {
    // Use compare-and-swap, so that a concurrently deleted segment is not resurrected.
    const result = await table
      .get(key)
      .then((data) => data && table.replace(key, data, data), setAside(deps, "sync", "failed"));
    if (result === "failed" || result === "full") isComplete = false;
  }
  return isComplete;
}

/**
 * Lists segments from both tables.
 * @param scope the key prefix: `OWNER` or `OWNER ID`
 */
export async function listSegments(store: Store, scope: string) {
  const lists = segmentTables(store).map(async (table) =>
    (await table.list(`${scope} `)).map((key) => {
      const [, id = "", bytes] = key.split(" ");
      return { table, key, id, bytes: Number(bytes) };
    }),
  );
  return (await Promise.all(lists)).flat();
}

const entrySchema = v.object({ owner: v.string(), wrappedSoul: v.string(), month: v.number() });

const isErasedMarker = (stored: Uint8Array | undefined): boolean =>
  stored !== undefined && fromUtf8(stored) === erasedMarker;

const decodeRecoveryEntry = (stored: Uint8Array | undefined) =>
  isErasedMarker(stored) ? undefined : decodeEntry(tables.recovery, entrySchema, stored);

/** Returns the wrapped soul with this id in base64, or undefined if there is none. */
export const readWrappedSoul = async (store: Store, id: string): Promise<string | undefined> =>
  decodeRecoveryEntry(await store.table(tables.recovery).get(id))?.wrappedSoul;

/** Returns whether the recovery entry with this id belonged to a nara that has been erased. */
export const isErasedEntry = async (store: Store, id: string): Promise<boolean> =>
  isErasedMarker(await store.table(tables.recovery).get(id));

/**
 * Creates the handler that stores a wrapped soul under the hash of its recovery key. Only an
 * entry's creator may change it.
 */
export function createRecoveryHandlers({ store, clock }: SyncDeps): ApiHandlers<"recovery.set"> {
  const table = store.table(tables.recovery);
  /** A mutex per id, because an entry and its index entry change together. */
  const { enqueue } = createKeyQueues();

  const set: ApiHandlers["recovery.set"] = async ({ id, wrappedSoul }, { key: owner, quota }) => {
    const stored = await table.get(id);
    const entry = decodeRecoveryEntry(stored);
    if (wrappedSoul === null) {
      if (entry?.owner === owner) await table.delete(id);
      await removeRecoveryId(store, owner, id);
      return ok({});
    }
    if (entry !== undefined && entry.owner !== owner) return err("invalid");
    const month = currentMonth(clock);
    if (entry?.wrappedSoul === wrappedSoul && entry.month === month) return ok({});
    const value = encodeJson({ owner, wrappedSoul, month });
    const result = await quota.write("recovery", growthOf(stored, value), async () => {
      const indexed = await addRecoveryId(store, owner, id);
      return indexed === "stored" ? compareAndSwap(table, id, stored, value) : indexed;
    });
    // A rejected write is not charged to the quota, so it must not leave an index entry behind.
    if (result !== "stored" && decodeRecoveryEntry(await table.get(id))?.owner !== owner)
      await removeRecoveryId(store, owner, id);
    return toWriteResponse(result);
  };

  return { "recovery.set": (params, caller) => enqueue(params.id, () => set(params, caller)) };
}

/** Deletes all segments and wrapped souls, for `--sync off`, without reading them. */
export async function deleteSyncedData(store: Store): Promise<void> {
  const recoveryTables = [store.table(tables.recovery), store.table(tables.recoveryIndex)];
  for (const table of [...recoveryTables, ...segmentTables(store)])
    for (const key of await table.list("")) await table.delete(key);
}
