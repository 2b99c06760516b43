/**
 * The immediate part of an erasure: it writes a nara's tombstones, and deletes the nara's own
 * entries. The cost depends only on that nara's data. Every step is idempotent, so an erasure that
 * has failed can be repeated. All functions need the unfiltered store.
 */

import pLimit from "p-limit";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import type { Bus } from "../cluster/bus.ts";
import type { DailyQuota } from "../store/capacity.ts";
import { onStoreError } from "../store/failures.ts";
import { type Store, StoreError, type Table } from "../store/store.ts";
import { tables } from "../store/tables.ts";
import { deletionStages, type ErasureRule, tablesWithRules } from "./rules.ts";
import {
  createErasedSet,
  type ErasureTarget,
  type NaraSet,
  type PendingErasure,
  pendingKeyOf,
  readErasureTime,
  tombstoneSubject,
  tombstonesOf,
  writeTombstones,
} from "./tombstones.ts";

export interface EraseDeps {
  readonly store: Store;
  readonly bus: Pick<Bus, "request">;
  readonly clock: Pick<Clock, "nowNs">;
}

/**
 * After "full", nothing has changed. After "failed", the erasure may have been committed, in which
 * case a retry or the next sweep completes it.
 */
export type EraseResult = "erased" | "full" | "failed";

const announcementTimeoutMs = 2000;
/** Concurrent deletions share a commit. */
const concurrency = 64;

/** @param quota the daily write quota of a client IP. It is omitted for the operator */
export function eraseNara(
  { store, bus, clock }: EraseDeps,
  nara: ErasureTarget,
  quota?: DailyQuota,
): Promise<EraseResult> {
  return orFailed(async () => {
    const tombstones = tombstonesOf(nara);
    const atMs = (await readErasureTime(store, nara.name)) ?? msOf(clock.nowNs());
    const erasure = { atMs, tombstones };
    const committed = await commit(store, erasure, quota);
    if (committed === "full" || committed === "failed") return committed;

    // Servers must filter their writes before the entries are deleted. A server that misses this
    // message reloads the tombstones before the sweep, which removes what it wrote meanwhile.
    await bus.request(tombstoneSubject, utf8(tombstones.join("\n")), announcementTimeoutMs);
    // A full table is no error here, because the pending record stays until the tombstones fit.
    if ((await writeTombstones(store, erasure)) === "failed") return "failed";
    return deleteOwnEntries(store, nara, createErasedSet(new Set(tombstones)));
  });
}

/** Writes the pending record, unless an earlier attempt has written it. */
async function commit(store: Store, erasure: PendingErasure, quota?: DailyQuota) {
  const [table, key] = [store.table(tables.erasures), pendingKeyOf(erasure)];
  // Match by prefix, because a retry may know only the nara's name.
  if ((await table.list(key)).length > 0) return "exists";
  const write = () => table.create(key, new Uint8Array());
  const growth = { entries: erasure.tombstones.length, bytes: 0 };
  return quota?.write("erasures", growth, write) ?? write();
}

/**
 * Deletes a nara's own entries, and scrubs the store. Entries that do not concern `erased` are left
 * alone, so the nara need not own the name that it gives.
 */
export function deleteOwnEntries(
  store: Store,
  nara: ErasureTarget,
  erased: NaraSet,
): Promise<"erased" | "failed"> {
  return orFailed(async () => {
    const found = await findOwnKeys(store, nara);
    for (const stage of deletionStages) {
      const entries = found.filter(({ own }) => (own.stage ?? "data") === stage);
      const results = await pLimit(concurrency).map(entries, ({ spec, rule, key }) =>
        orFailed(() => purgeEntry(store.table(spec), rule, key, erased)),
      );
      if (results.includes("failed")) return "failed";
    }
    // The deletions are committed, so they are confirmed even if the scrub is deferred.
    await store.scrub();
    return "erased";
  });
}

/** Returns the keys under which a nara may have entries of its own, in all tables. */
export async function findOwnKeys(store: Store, nara: ErasureTarget) {
  const lists = tablesWithRules.map(async ({ spec, rule }) => {
    const { own } = rule;
    if (own === undefined) return [];
    const keys = await own.find(nara, store.table(spec), store);
    return keys.map((key) => ({ spec, rule, own, key }));
  });
  return (await Promise.all(lists)).flat();
}

/**
 * Deletes or redacts one entry, as its rule requires. It uses a compare-and-swap loop, because a
 * request may write concurrently.
 *
 * @throws {StoreError}
 */
export async function purgeEntry(
  table: Table,
  rule: ErasureRule,
  key: string,
  erased: NaraSet,
): Promise<void> {
  if (rule.matchesKey?.(key, erased)) return void (await table.delete(key));
  if (rule.redact === undefined) return;
  for (;;) {
    const value = await table.get(key);
    const redacted = value && rule.redact(value, erased);
    if (value === undefined || redacted === value) return;
    if (redacted === undefined) return void (await table.delete(key));
    const result = await table.replace(key, value, redacted);
    if (result === "stored") return;
    if (result !== "exists") throw new StoreError("a redacted entry cannot be written");
  }
}

/** Runs `work`, and turns a `StoreError` into "failed". */
export const orFailed = <const Output>(work: () => Promise<Output>): Promise<Output | "failed"> =>
  work().catch(onStoreError(() => "failed"));
