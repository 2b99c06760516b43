/**
 * The one cache of the naras that this nara has met. A nara forgets its neighbours when it stops, so
 * the cache stands in until the residents have responded, and where there are none. It also holds
 * which naras the server has withdrawn. It filters nothing: that is the job of the gate.
 *
 * 1. A name has at most one record, which belongs to one key.
 * 2. A withdrawal belongs to a key. The name decides only where a key is unknown, because a name can
 *    pass to another key.
 * 3. A deleted nara has no record, whatever arrives later.
 * 4. Records and withdrawals are bounded.
 * 5. Nothing is written before the store has been read, and what this run has learnt wins over what
 *    was stored. Without a device, the cache lasts as long as the nara.
 */

import { createListeners } from "../../nara/base/listeners.ts";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { createBackgroundTask } from "../../nara/runtime/background-task.ts";
import { builtInService, type Service } from "../../nara/runtime/service.ts";
import { appPorts } from "../base/app-ports.ts";
import {
  type CachedNara,
  cachePrefixOf,
  readCache,
  type Withdrawal,
  type WithdrawalReason,
} from "./cached-naras.ts";

export interface NaraCache {
  /** Resolves when the store has been read, or the attempt has failed. */
  load(): Promise<void>;
  list(): readonly { readonly name: string; readonly key: string }[];
  withdrawalOf(nara: {
    readonly name?: string | undefined;
    readonly key?: string | undefined;
  }): WithdrawalReason | undefined;
  /** Records what the server says about a nara. Undefined lifts a withdrawal. */
  setWithdrawal(nara: WithdrawnNara, reason: WithdrawalReason | undefined): void;
  /** Subscribes to withdrawals that are set, lifted or read from the store. */
  onWithdrawal(listener: (nara: WithdrawnNara) => void): Cancel;
}

interface WithdrawnNara {
  readonly name: string;
  readonly key: string | undefined;
}

export const maxWithdrawals = 2000;

export const naraCacheService: Service<NaraCache> = builtInService({
  name: "nara-cache",
  needs: { ports: appPorts },
  setup(nara, { ports: { device } }) {
    const prefix = cachePrefixOf(nara.me.publicKey);
    const naras = new Map<string, CachedNara>();
    /** By name, oldest first. A name has one for each key that has held it. */
    const withdrawals = new Map<string, Withdrawal>();
    const byKey = new Map<string, Withdrawal>();
    const byName = new Map<string, Withdrawal>();
    const listeners = createListeners<WithdrawnNara>(nara.log);
    const unsaved = new Map<string, object | undefined>();
    let isLoaded = false;

    const idOf = ({ name, key }: Pick<Withdrawal, "name" | "key">): string =>
      `withdrawal ${key ?? name}`;

    const withdrawalOf: NaraCache["withdrawalOf"] = ({ name = "", key }) => {
      const knownKey = key || nara.keyring.keyOf(name) || naras.get(name)?.publicKey;
      const named = byName.get(name);
      if (knownKey === undefined) return named?.reason;
      return (byKey.get(knownKey) ?? (named?.key === undefined ? named : undefined))?.reason;
    };

    const put = (id: string, withdrawal: Withdrawal | undefined): void => {
      const before = withdrawals.get(id);
      withdrawals.delete(id);
      if (before?.key !== undefined) byKey.delete(before.key);
      if (before && byName.get(before.name) === before) byName.delete(before.name);
      if (withdrawal === undefined) return;
      withdrawals.set(id, withdrawal);
      if (withdrawal.key !== undefined) byKey.set(withdrawal.key, withdrawal);
      byName.set(withdrawal.name, withdrawal);
    };

    const change = (id: string, withdrawal: Withdrawal | undefined): void => {
      put(id, withdrawal);
      unsaved.set(id, withdrawal);
    };

    const setWithdrawal: NaraCache["setWithdrawal"] = ({ name, key }, reason) => {
      const id = idOf({ name, key });
      const keyless = idOf({ name });
      const replacesKeyless = id !== keyless && withdrawals.has(keyless);
      if (isLoaded && withdrawals.get(id)?.reason === reason && !replacesKeyless) return;
      if (replacesKeyless) change(keyless, undefined);
      change(id, reason && { name, key, reason, atMs: msOf(nara.clock.nowNs()) });
      for (const oldest of withdrawals.keys()) {
        if (withdrawals.size <= maxWithdrawals) break;
        change(oldest, undefined);
      }
      void saving.run();
      listeners.notify({ name, key });
    };

    const saving = createBackgroundTask(nara, async () => {
      try {
        if (!isLoaded && device !== undefined) {
          const stored = await readCache(device, nara.me.publicKey);
          for (const found of stored.withdrawals.sort((a, b) => a.atMs - b.atMs)) {
            if (unsaved.has(idOf(found))) continue;
            put(idOf(found), found);
            listeners.notify({ name: found.name, key: found.key });
          }
        }
        isLoaded = true;
        const batch = [...unsaved];
        if (batch.length > 0)
          await device?.write(batch.map(([id, value]) => [prefix + id, JSON.stringify(value)]));
        for (const [id, value] of batch) if (unsaved.get(id) === value) unsaved.delete(id);
        return true;
      } catch {
        // The host reports the state of its storage.
        return false;
      }
    });

    return {
      load: async () => void (isLoaded || (await saving.run())),
      list: () => [...naras.values()].map(({ name, publicKey }) => ({ name, key: publicKey })),
      withdrawalOf,
      setWithdrawal,
      onWithdrawal: listeners.add,
      start: () => void saving.run(),
      stop: () => saving.settled().finally(saving.stop),
    };
  },
});
