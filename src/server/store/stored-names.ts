/** The name registry of a server with a store. name-row.ts says for how long a name is reserved. */

import { msOf } from "../../nara/base/nanoseconds.ts";
import type {
  ClaimResult,
  NameOwner,
  NameQuota,
  NameRegistry,
} from "../../relay/base/name-registry.ts";
import { onStoreError } from "./failures.ts";
import { extend, handOver, ownerIn, use } from "./name-row.ts";
import { type NameRows, type NameRowsDeps, openNameRows } from "./name-rows.ts";
import { createKeyQueues } from "./store.ts";
import { tables } from "./tables.ts";

export interface StoredNames extends NameRegistry {
  readonly rows: NameRows;
}

export interface StoredNamesDeps extends NameRowsDeps {
  /** The residents of the first village. The operator chooses them, so they outrank the store. */
  readonly residents?: readonly NameOwner[];
}

type Payer = NameQuota | "server";

export function createStoredNames({ store, clock, residents = [] }: StoredNamesDeps): StoredNames {
  const rows = openNameRows({ store, clock });
  const registrations = store.table(tables.registrations);
  /** The keys of the configured residents, and of those that did not fit into a full table. */
  const residentKeys = new Map(residents.map(({ name, publicKey }) => [name, publicKey]));
  const queues = createKeyQueues();
  /** The names whose renewal is being written. */
  const renewing = new Set<string>();

  /** A newcomer that could not register would get a name, but lose it again after a week. */
  const isFull = async (): Promise<boolean> => {
    const usages = await Promise.all([store.table(tables.naras).usage(), registrations.usage()]);
    return usages.some(({ ratio }) => ratio >= 1);
  };

  const reserve = async ({ name, publicKey }: NameOwner, payer: Payer): Promise<ClaimResult> => {
    const refund = payer === "server" ? () => {} : payer.chargeName();
    if (refund === undefined) return "quota";
    const row = await rows.update(name, (current, nowMs) => use(current, publicKey, nowMs));
    if (typeof row !== "string" && row.key === publicKey) return "granted";
    refund();
    return typeof row === "string" ? row : "taken";
  };

  const claim: NameRegistry["claim"] = async (nara, payer) => {
    const { name, publicKey } = nara;
    const row = await rows.read(name);
    const owner = residentKeys.get(name) ?? ownerIn(row);
    if (owner === undefined) {
      if (payer !== "server" && (await isFull())) return "full";
      const result = await reserve(nara, payer);
      if (result !== "full" || payer !== "server") return result;
      residentKeys.set(name, publicKey);
    } else if (owner !== publicKey) return "taken";
    else if (extend(row, "used", msOf(clock.nowNs())) !== row && !renewing.has(name)) {
      // Ownership does not depend on the renewal, so the claim does not wait for the write.
      renewing.add(name);
      void reserve(nara, payer).finally(() => renewing.delete(name));
    }
    return "granted";
  };

  /** The former owner keeps its data, and registers it again under its next name. */
  const transfer: NameRegistry["transfer"] = async (fromKey, { name, publicKey }) => {
    if (residentKeys.has(name) || ownerIn(await rows.read(name)) !== fromKey) return false;
    await registrations.delete(name);
    const row = await rows.update(name, (current, nowMs) =>
      ownerIn(current) === fromKey ? use(handOver(current, publicKey), publicKey, nowMs) : current,
    );
    return typeof row !== "string" && ownerIn(row) === publicKey;
  };

  return {
    rows,
    transfer: (fromKey, nara) =>
      queues.enqueue(nara.name, () => transfer(fromKey, nara)).catch(onStoreError(() => false)),
    claim: (nara, payer) =>
      queues
        .enqueue(nara.name, () => claim(nara, payer))
        .catch(onStoreError((): ClaimResult => "failed")),
    ownerOf: async (name) => residentKeys.get(name) ?? ownerIn(await rows.read(name)),
  };
}
