/**
 * Tells naras which others this server has removed, because they are erased or blocked
 * (app/base/removals.ts). Every server of a cluster has all blocks and tombstones in memory, so it
 * responds without the store, and notifies only its own connections.
 *
 * An erased nara is forgotten. A block is reversible, so residents store a blocked nara's events
 * without passing them on, and its waiting mail is held back.
 */

import {
  type ChangedFingerprints,
  fingerprintOf,
  maxFingerprints,
  type RemovedFingerprints,
} from "../../app/base/removals.ts";
import type { Cancel, Clock } from "../../nara/base/ports.ts";
import type { ServerBlocklist } from "./blocklist.ts";

export interface Removals {
  find(fingerprints: readonly string[]): RemovedFingerprints;
  /** Subscribes to erasures, blocks and unblocks, which are coalesced. */
  onChange(listener: (changed: ChangedFingerprints) => void): Cancel;
  stop(): void;
}

export interface RemovalsDeps {
  readonly clock: Pick<Clock, "after" | "yieldToEventLoop">;
  readonly blocklist: Pick<ServerBlocklist, "naras" | "onChange">;
  readonly erasures: {
    hasFingerprint(fingerprint: string): boolean;
    onChange(listener: (fingerprints: readonly string[]) => void): Cancel;
  };
}

/** Joins the block of a name with that of its key. */
const coalesceMs = 200;
/**
 * Any user can cause a round of notifications by deleting a nara. The next round therefore waits this
 * long for each listener, which limits the server to 1,000 notifications a second.
 */
const intervalPerListenerMs = 1;
const listenersPerTurn = 100;

export function openRemovals({ clock, blocklist, erasures }: RemovalsDeps): Removals {
  const listeners = new Set<(changed: ChangedFingerprints) => void>();
  const readBlocked = () => new Set([...blocklist.naras()].map(fingerprintOf));
  let blocked = readBlocked();
  const unannounced = new Set<string>();
  /** Defined from a change until a round finds nothing left to announce. */
  let cancelRound: Cancel | undefined;

  const runRound = async (): Promise<void> => {
    cancelRound = undefined;
    if (unannounced.size === 0) return;
    const changed = unannounced.size > maxFingerprints ? "all" : [...unannounced];
    unannounced.clear();
    cancelRound = clock.after(coalesceMs + intervalPerListenerMs * listeners.size, runRound);
    for (const [index, listener] of [...listeners].entries()) {
      if (listeners.has(listener)) listener(changed);
      if ((index + 1) % listenersPerTurn === 0) await clock.yieldToEventLoop();
    }
  };

  const announce = (fingerprints: readonly string[]): void => {
    for (const fingerprint of fingerprints) unannounced.add(fingerprint);
    cancelRound ??= clock.after(coalesceMs, runRound);
  };

  const subscriptions = [
    erasures.onChange(announce),
    blocklist.onChange(() => {
      const before = blocked;
      blocked = readBlocked();
      announce([...before, ...blocked].filter((it) => before.has(it) !== blocked.has(it)));
    }),
  ];

  return {
    find: (fingerprints) => ({
      blocked: fingerprints.filter((fingerprint) => blocked.has(fingerprint)),
      deleted: fingerprints.filter(erasures.hasFingerprint),
    }),
    onChange(listener) {
      listeners.add(listener);
      return () => void listeners.delete(listener);
    },
    stop() {
      for (const cancel of subscriptions) cancel();
      cancelRound?.();
    },
  };
}
