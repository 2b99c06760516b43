/**
 * A name belongs to the first key that was proven for it, in all villages and at all servers
 * (docs/reference/tunnel.md §2). It is reserved for a week, and for a year once its nara is registered.
 */

import { LRUCache } from "lru-cache";
import { msOf } from "../../nara/base/nanoseconds.ts";
import type { Clock } from "../../nara/base/ports.ts";
import { utf8 } from "../../nara/codec/utf8.ts";
import { dayMs, limits } from "../base/limits.ts";
import type { NaraKey } from "../plaza/kept-chaus.ts";
import { type DailyQuota, dayOf, growthOf } from "../store/capacity.ts";
import { readReservedKey } from "../store/records.ts";
import { type Store, tables } from "../store/store.ts";

/** Residents pass no `quota`. */
export interface NameOwners extends Pick<NameOwnersDeps, "metKeyOf"> {
  /** `full` and `failed`: the name is free, but it could not be stored, so it is not granted. */
  claim(nara: NaraKey, quota?: DailyQuota): Promise<"granted" | "another's" | "full" | "failed">;
  /** Extends the reservation, at most once a day. It counts as a new name, so one IP cannot hoard names. */
  renew(nara: NaraKey, quota?: DailyQuota): void;
  /** Undefined if no tunnel and no resident has had this name lately. */
  provenKeyOf(name: string): Promise<string | undefined>;
  /** The key that has proven this name, with a tunnel or without one. */
  ownerOf(name: string): Promise<string | undefined>;
}

interface NameOwnersDeps {
  readonly store: Store;
  readonly clock: Pick<Clock, "nowNs">;
  /** The key of a resident, or of a nara that has a tunnel now. It counts more than the store. */
  presentKeyOf(name: string): string | undefined;
  /** The key of a nara that the server has met without a tunnel, or long ago. It counts less than the store. */
  metKeyOf(name: string): Promise<string | undefined>;
  /** The key in a nara's looks, which may not have signed the name. It only keeps other keys from claiming it. */
  unprovenKeyOf(name: string): Promise<string | undefined>;
}

export function createNameOwners(deps: NameOwnersDeps): NameOwners {
  const { store, clock, presentKeyOf, metKeyOf } = deps;
  const table = store.table(tables.names);
  const writtenOnDay = new LRUCache<string, number>({
    max: limits.server.remembered,
    ttl: dayMs,
    ttlAutopurge: true,
  });
  const today = (): number => dayOf(msOf(clock.nowNs()));

  const provenKeyOf: NameOwners["provenKeyOf"] = async (name) => {
    const stored =
      presentKeyOf(name) === undefined ? await readReservedKey(store, name) : undefined;
    return presentKeyOf(name) ?? stored;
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
    const known = owner ?? (await metKeyOf(name)) ?? (await deps.unprovenKeyOf(name));
    if ((known ?? publicKey) !== publicKey) return "another's";
    if (owner !== undefined) {
      renew(nara, quota);
      return "granted";
    }
    const created = await write("create", nara, quota);
    if (created === "exists")
      return (await provenKeyOf(name)) === publicKey ? "granted" : "another's";
    return created === "stored" ? "granted" : created;
  };

  const ownerOf = async (name: string) => (await provenKeyOf(name)) ?? metKeyOf(name);
  return { claim, renew, provenKeyOf, metKeyOf, ownerOf };
}
