/**
 * The name registry of a server with a store. An entry in `names` reserves a name for a week after
 * its last use. An entry in `registrations` extends that to a year (api/registrations.ts). Beyond both, a
 * name stays with its key while the residents' stored events include one that it has signed.
 */

import { LRUCache } from "lru-cache";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { cacheCapacity, dayMs } from "../../relay/base/limits.ts";
import type {
  ClaimResult,
  NameOwner,
  NameQuota,
  NameRegistry,
} from "../../relay/base/name-registry.ts";
import { dayOf } from "./capacity.ts";
import { onStoreError } from "./failures.ts";
import { compareAndSwap, createKeyQueues, type Store } from "./store.ts";
import { createOwnerLookUp } from "./stored-signers.ts";
import { tables } from "./tables.ts";

export interface StoredNamesDeps {
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
  /** The residents of the first village. The operator chooses them, so they outrank the store. */
  readonly residents?: readonly NameOwner[];
}

type Payer = NameQuota | "server";

export function createStoredNames({ store, clock, residents = [] }: StoredNamesDeps): NameRegistry {
  const reservations = store.table(tables.names);
  const registrations = store.table(tables.registrations);
  /** The keys of the configured residents, and of those that did not fit into a full table. */
  const residentKeys = new Map(residents.map(({ name, publicKey }) => [name, publicKey]));
  const findOwner = createOwnerLookUp(store, clock);
  const queues = createKeyQueues();
  /** The renewals in progress, by name. */
  const renewals = new Map<string, Promise<void>>();
  /** Only skips redundant renewals. */
  const writtenOnDay = new LRUCache<string, number>({
    ...cacheCapacity,
    ttl: dayMs,
    ttlAutopurge: true,
  });
  const today = (): number => dayOf(msOf(clock.nowNs()));

  const ownerOf: NameRegistry["ownerOf"] = async (name) =>
    residentKeys.get(name) ?? findOwner(name);

  /** A newcomer that could not register would get a name, but lose it again after a week. */
  const isFull = async (): Promise<boolean> => {
    const usages = await Promise.all([reservations.usage(), registrations.usage()]);
    return usages.some(({ ratio }) => ratio >= 1);
  };

  const write = async ({ name, publicKey }: NameOwner, payer: Payer, previous?: Uint8Array) => {
    const refund = payer === "server" ? () => {} : payer.chargeName();
    if (refund === undefined) return "quota";
    const result = await compareAndSwap(reservations, name, previous, utf8(publicKey));
    if (result === "stored") writtenOnDay.set(name, today());
    else refund();
    return result;
  };

  /** The reservation may have expired while the registration lasts. */
  const renew = async (nara: NameOwner, payer: Payer): Promise<void> => {
    if ((await write(nara, payer, utf8(nara.publicKey))) === "exists") await write(nara, payer);
  };

  /** Ownership does not depend on the renewal, so a claim does not wait for the write. */
  const startRenewal = (nara: NameOwner, payer: Payer): void => {
    if (writtenOnDay.get(nara.name) === today() || renewals.has(nara.name)) return;
    const renewal = renew(nara, payer).finally(() => renewals.delete(nara.name));
    renewals.set(nara.name, renewal);
  };

  const reserve = async (nara: NameOwner, payer: Payer): Promise<ClaimResult> => {
    if (payer !== "server" && (await isFull())) return "full";
    const result = await write(nara, payer);
    // Another server of the cluster was faster.
    if (result === "exists")
      return (await ownerOf(nara.name)) === nara.publicKey ? "granted" : "taken";
    if (result === "full" && payer === "server") residentKeys.set(nara.name, nara.publicKey);
    else if (result !== "stored") return result;
    return "granted";
  };

  const claim: NameRegistry["claim"] = async (nara, payer) => {
    const owner = await ownerOf(nara.name);
    if (owner === undefined) return reserve(nara, payer);
    if (owner !== nara.publicKey) return "taken";
    startRenewal(nara, payer);
    return "granted";
  };

  /** The former owner keeps its data, and registers it again under its next name. */
  const transfer: NameRegistry["transfer"] = async (fromKey, nara) => {
    await renewals.get(nara.name);
    if ((await ownerOf(nara.name)) !== fromKey) return false;
    await registrations.delete(nara.name);
    return (await write(nara, "server", await reservations.get(nara.name))) === "stored";
  };

  return {
    transfer: (fromKey, nara) =>
      queues.enqueue(nara.name, () => transfer(fromKey, nara)).catch(onStoreError(() => false)),
    claim: (nara, payer) =>
      queues
        .enqueue(nara.name, () => claim(nara, payer))
        .catch(onStoreError((): ClaimResult => "failed")),
    ownerOf,
  };
}
