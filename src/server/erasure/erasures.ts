/**
 * Erasure (the permanent deletion of a nara's data) in a running server
 * (docs/explanation/server.md).
 *
 * Each server holds all tombstones in memory, because every plaza message and every stored entry is
 * checked against them. It learns of new ones from the bus. It also reloads them periodically, to
 * drop expired ones and to find any whose message was lost, and then starts a sweep if one is due.
 */

import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel, Clock, ErasedNaras, Log } from "../../nara/base/ports.ts";
import { err, errorMessage } from "../../nara/base/result.ts";
import { fromUtf8 } from "../../nara/codec/utf8.ts";
import { limits } from "../base/limits.ts";
import type { Bus } from "../cluster/bus.ts";
import type { Leases } from "../cluster/leases.ts";
import type { DailyQuota } from "../store/capacity.ts";
import { ignoreStoreError } from "../store/failures.ts";
import type { Store } from "../store/store.ts";
import { deleteOwnEntries, type EraseResult, eraseNara } from "./erase.ts";
import { createFilteredStore } from "./filtered-store.ts";
import { sweepIfDue } from "./sweep.ts";
import {
  createErasedSet,
  type ErasureRecords,
  type ErasureTarget,
  fingerprintIn,
  type NaraSet,
  readErasureRecords,
  tombstoneSubject,
} from "./tombstones.ts";

export interface Erasures extends NaraSet, ErasedNaras {
  /** The store that the rest of the server must use. It hides the data of erased naras. */
  readonly store: Store;
  /** Returns whether the name or key with this fingerprint (app/base/removals.ts) is erased. */
  hasFingerprint(fingerprint: string): boolean;
  /** The listener gets the fingerprints of the new tombstones. */
  onChange(listener: (fingerprints: readonly string[]) => void): Cancel;
  /** Erases a nara, and charges its tombstones to `quota`. */
  erase(nara: ErasureTarget, quota?: DailyQuota): Promise<EraseResult>;
  /**
   * Ensures that the own entries of a nara with a tombstone are deleted. The tombstone alone does
   * not prove that: the erasure may still be running, or may have been interrupted.
   */
  complete(nara: ErasureTarget): Promise<"erased" | "failed">;
  stop(): void;
}

export interface ErasuresDeps {
  readonly store: Store;
  readonly bus: Bus;
  readonly leases: Leases;
  readonly clock: Clock;
  readonly log: Log;
}

/**
 * Resolves when the tombstones are loaded.
 *
 * @throws {StoreError} because a server without its tombstones would serve erased data
 */
export async function openErasures(deps: ErasuresDeps): Promise<Erasures> {
  const { store, bus, clock, log } = deps;
  const tombstones = new Set<string>();
  const erased = createErasedSet(tombstones);
  const fingerprints = new Set<string>();
  const changes = createListeners<readonly string[]>();
  const stopping = new AbortController();
  let isSweeping = false;
  let cancelReload: Cancel | undefined;

  const add = (keys: Iterable<string>): void => {
    const added = [...keys].filter((key) => !tombstones.has(key));
    for (const key of added) {
      tombstones.add(key);
      fingerprints.add(fingerprintIn(key));
    }
    if (added.length > 0) changes.notify(added.map(fingerprintIn));
  };

  const sweep = async (records: ErasureRecords): Promise<void> => {
    isSweeping = true;
    const swept = await sweepIfDue(deps, records, stopping.signal).catch((error) =>
      err(errorMessage(error)),
    );
    isSweeping = false;
    if (swept.ok || stopping.signal.aborted) return;
    const text = `the sweep for data of erased naras has failed, and will be retried: ${swept.error}`;
    log({ level: "error", service: "erasure", text });
  };

  const load = async (): Promise<void> => {
    // A tombstone that is announced during the read may be missing from its result, and must stay.
    const earlier = [...tombstones];
    const records = await readErasureRecords(store);
    if (stopping.signal.aborted) return;
    for (const key of earlier) {
      if (records.tombstones.has(key)) continue;
      tombstones.delete(key);
      fingerprints.delete(fingerprintIn(key));
    }
    add(records.tombstones);
    if (!isSweeping) void sweep(records);
  };

  const scheduleReload = (): void => {
    if (stopping.signal.aborted) return;
    cancelReload = clock.after(
      limits.hosting.tombstoneReloadMs,
      () => void load().catch(ignoreStoreError).then(scheduleReload),
    );
  };

  const subscription = bus.subscribe(tombstoneSubject, async (message) => {
    add(fromUtf8(message).split("\n"));
    // A command exits even if a reader has blocked its scrub, whereas the server keeps trying.
    await store.scrub().catch(ignoreStoreError);
    return new Uint8Array();
  });
  await subscription.ready;
  await load();
  // The previous process may have ended with a deferred scrub.
  if (tombstones.size > 0) await store.scrub();
  scheduleReload();

  return {
    ...erased,
    has: (name, publicKey) =>
      erased.hasName(name) || (publicKey !== undefined && erased.hasKey(publicKey)),
    hasFingerprint: (fingerprint) => fingerprints.has(fingerprint),
    onChange: changes.add,
    store: createFilteredStore(store, tombstones),
    erase: (nara, quota) => eraseNara(deps, nara, quota),
    complete: (nara) => deleteOwnEntries(store, nara, erased),
    stop() {
      stopping.abort();
      subscription.cancel();
      cancelReload?.();
    },
  };
}
