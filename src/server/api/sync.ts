/** Stores the encrypted segments and the wrapped souls of each user (docs/explanation/sync.md). */

import * as v from "valibot";
import { accept, refuse } from "../../nara/base/outcome.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { apiLimits } from "../../nara/base/server-api.ts";
import { fromUtf8, utf8 } from "../../nara/codec/utf8.ts";
import { erasedMarker } from "../../shared/server-contract.ts";
import type { Metrics } from "../base/metrics.ts";
import { growthOf } from "../store/capacity.ts";
import {
  compareAndSwap,
  createKeyQueues,
  decodeJson,
  encodeJson,
  type Store,
  tables,
  type WriteResult,
} from "../store/store.ts";
import { type ApiHandlers, currentMonth, type Register, responseTo } from "./handler.ts";

export interface SyncDeps {
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
  readonly register: Register;
  readonly metrics: Metrics;
}

type SyncHandlers = ApiHandlers<"sync.list" | "sync.read" | "sync.append">;

const segmentTables = (store: Store) =>
  [store.table(tables.segments), store.table(tables.reserveSegments)] as const;

/**
 * Stores the encrypted segments of each user (docs/explanation/sync.md). The key of a segment is
 * `OWNER ID BYTES`, so a listing is enough to compute the usage.
 *
 * A segment is stored before those that it replaces are deleted, which needs a free entry. If the main table
 * is full, an append that does not grow uses the reserve table, so that users can still delete their data.
 */
export function createSyncHandlers({ store, register, metrics }: SyncDeps): SyncHandlers {
  const [main, reserve] = segmentTables(store);
  /** A mutex for each user, because an append counts the segments before it writes. */
  const { inOrder } = createKeyQueues();

  const append: SyncHandlers["sync.append"] = async ({ id, data, replaces }, caller) => {
    const segments = await listSegments(store, caller.key);
    const obsolete = new Set(replaces);
    const replaced = segments.filter((segment) => segment.id !== id && obsolete.has(segment.id));
    const isRetry = segments.some((segment) => segment.id === id);
    const growth = {
      entries: (isRetry ? 0 : 1) - replaced.length,
      bytes: replaced.reduce((sum, { bytes }) => sum - bytes, isRetry ? 0 : data.length),
    };
    if (growth.entries > 0 && segments.length >= apiLimits.segments) return refuse("quota");

    const newKey = `${caller.key} ${id} ${data.length}`;
    const storeSegment = async (): Promise<WriteResult> => {
      const result = await main.put(newKey, utf8(data));
      const isGrowing = growth.entries > 0 || growth.bytes > 0;
      return result === "full" && !isGrowing ? reserve.put(newKey, utf8(data)) : result;
    };
    const result = await caller.quota.write("segments", growth, async () => {
      const stored = isRetry ? "stored" : await storeSegment();
      if (stored !== "stored") return stored;
      const deleted = await Promise.all(replaced.map(({ table, key }) => table.delete(key)));
      if (deleted.every(Boolean)) return "stored";
      // Roll back, or appends that race at several servers could add segments without being charged.
      if (!isRetry && !deleted.some(Boolean))
        await Promise.all([main.delete(newKey), reserve.delete(newKey)]);
      return "failed";
    });
    if (result === "stored") {
      metrics.add("sync_bytes", data.length, "upload");
      register(caller);
    }
    return responseTo(result);
  };

  return {
    async "sync.list"(_params, caller) {
      const segments = await inOrder(caller.key, () => listSegments(store, caller.key));
      if (segments.length > 0) register(caller);
      return accept(segments.map(({ id }) => id));
    },
    async "sync.read"({ id }, caller) {
      const [segment] = await listSegments(store, `${caller.key} ${id}`);
      const data = await segment?.table.get(segment.key);
      metrics.add("sync_bytes", data?.length ?? 0, "download");
      return accept(data === undefined ? null : fromUtf8(data));
    },
    "sync.append": (params, caller) => inOrder(caller.key, () => append(params, caller)),
  };
}

/** Rewrites all segments of a user, and resolves with whether that succeeded. */
export async function renewSegments(store: Store, owner: string): Promise<boolean> {
  for (const { table, key } of await listSegments(store, owner)) {
    const data = await table.get(key);
    // Compare-and-swap does not bring back a segment that was deleted meanwhile.
    const result = data && (await table.replace(key, data, data));
    if (result === "failed" || result === "full") return false;
  }
  return true;
}

/** @param scope `OWNER` or `OWNER ID` */
async function listSegments(store: Store, scope: string) {
  const lists = segmentTables(store).map(async (table) =>
    (await table.list(`${scope} `)).map((key) => {
      const [, id = "", bytes] = key.split(" ");
      return { table, key, id, bytes: Number(bytes) };
    }),
  );
  return (await Promise.all(lists)).flat();
}

const entrySchema = v.object({ owner: v.string(), wrappedSoul: v.string(), month: v.number() });

/** Returns base64, or undefined if there is no such entry. */
export const readWrappedSoul = async (store: Store, id: string): Promise<string | undefined> =>
  decodeJson(entrySchema, await store.table(tables.recovery).get(id))?.wrappedSoul;

/** Whether the entry belonged to a nara that has been erased. */
export const isErasedEntry = async (store: Store, id: string): Promise<boolean> =>
  fromUtf8((await store.table(tables.recovery).get(id)) ?? new Uint8Array()) === erasedMarker;

/** Stores wrapped souls under the hashes of their recovery keys. Only the creator of an entry may change it. */
export function createRecoveryHandlers({ store, clock }: SyncDeps): ApiHandlers<"recovery.set"> {
  const table = store.table(tables.recovery);
  return {
    async "recovery.set"({ id, wrappedSoul }, { key: owner, quota }) {
      const stored = await table.get(id);
      const entry = decodeJson(entrySchema, stored);
      if (wrappedSoul === null) {
        const isGone = entry?.owner !== owner || (await table.delete(id));
        return isGone ? accept({}) : refuse("unavailable");
      }
      if (entry !== undefined && entry.owner !== owner) return refuse("invalid");
      const month = currentMonth(clock);
      if (entry?.wrappedSoul === wrappedSoul && entry.month === month) return accept({});
      const value = encodeJson({ owner, wrappedSoul, month });
      const write = () => compareAndSwap(table, id, stored, value);
      return responseTo(await quota.write("recovery", growthOf(stored, value), write));
    },
  };
}

/** For `--sync off`. */
export async function deleteSyncedData(store: Store): Promise<void> {
  for (const table of [store.table(tables.recovery), ...segmentTables(store)])
    for (const key of await table.list("")) await table.delete(key);
}
