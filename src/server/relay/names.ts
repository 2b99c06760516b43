/**
 * Name ownership by trust on first use: a name belongs to the first public key that authenticated
 * with it, across all villages and servers (docs/reference/tunnel.md §2). A name stays reserved for
 * a week after its last use, or for a year once its nara has a mailbox or synced data.
 */

import { LRUCache } from "lru-cache";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { dayMs, limits } from "../base/limits.ts";
import type { NaraKey } from "../plaza/last-wills.ts";
import { type DailyQuota, dayOf, growthOf } from "../store/capacity.ts";
import { readReservedKey } from "../store/records.ts";
import { type Store, tables } from "../store/store.ts";

/**
 * The registry of names. `quota` is the daily write quota of a client IP, and is omitted for the
 * server's own naras.
 */
export interface NameOwners extends Pick<NameOwnersDeps, "observedKeyOf"> {
  /**
   * Reserves a name for a key. Resolves with "taken" if another key owns the name, and with "full"
   * or "failed" if the name is free but the reservation could not be stored.
   */
  claim(nara: NaraKey, quota?: DailyQuota): Promise<"granted" | "taken" | "full" | "failed">;
  /**
   * Extends a reservation, at most once a day. A renewal is charged like a new name, so that one
   * client IP cannot hoard names.
   */
  renew(nara: NaraKey, quota?: DailyQuota): void;
  /**
   * Returns the key that has reserved a name, or undefined if no client or resident of this server
   * has used the name recently.
   */
  provenKeyOf(name: string): Promise<string | undefined>;
  /**
   * Returns the key that has reserved a name or, failing that, the key that has signed a plaza
   * message under that name.
   */
  ownerOf(name: string): Promise<string | undefined>;
}

interface NameOwnersDeps {
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
  /**
   * Returns the key of the resident or connected client with this name. That key takes precedence
   * over the store.
   */
  connectedKeyOf(name: string): string | undefined;
  /**
   * Returns the key that has signed a plaza message under this name, possibly long ago. A
   * reservation in the store takes precedence over that key.
   */
  observedKeyOf(name: string): Promise<string | undefined>;
  /**
   * Returns the key that is stored with a nara's appearance (the data needed to draw it). No
   * signature links that key to the name, so the key does not count as the owner. It only prevents
   * other keys from claiming the name.
   */
  unprovenKeyOf(name: string): Promise<string | undefined>;
}

export function createNameOwners(deps: NameOwnersDeps): NameOwners {
  const { store, clock, connectedKeyOf, observedKeyOf } = deps;
  const table = store.table(tables.names);
  const writtenOnDay = new LRUCache<string, number>({
    max: limits.server.cacheEntries,
    ttl: dayMs,
    ttlAutopurge: true,
  });
  const today = (): number => dayOf(msOf(clock.nowNs()));

  const provenKeyOf: NameOwners["provenKeyOf"] = async (name) => {
    const stored =
      connectedKeyOf(name) === undefined ? await readReservedKey(store, name) : undefined;
    return connectedKeyOf(name) ?? stored;
  };

  const write = async (mode: "create" | "put", nara: NaraKey, quota?: DailyQuota) => {
    const value = utf8(nara.publicKey);
    const run = () => table[mode](nara.name, value);
    const result = await (quota?.write("names", growthOf(undefined, value), run) ?? run());
    if (result === "stored") writtenOnDay.set(nara.name, today());
    return result;
  };
  const renew: NameOwners["renew"] = (nara, quota) => {
    if (writtenOnDay.get(nara.name) !== today()) void write("put", nara, quota);
  };

  const claim: NameOwners["claim"] = async (nara, quota) => {
    const { name, publicKey } = nara;
    const owner = await provenKeyOf(name);
    const known = owner ?? (await observedKeyOf(name)) ?? (await deps.unprovenKeyOf(name));
    if ((known ?? publicKey) !== publicKey) return "taken";
    if (owner !== undefined) {
      renew(nara, quota);
      return "granted";
    }
    const created = await write("create", nara, quota);
    if (created === "exists") return (await provenKeyOf(name)) === publicKey ? "granted" : "taken";
    return created === "stored" ? "granted" : created;
  };

  const ownerOf = async (name: string) => (await provenKeyOf(name)) ?? observedKeyOf(name);
  return { claim, renew, provenKeyOf, observedKeyOf, ownerOf };
}
