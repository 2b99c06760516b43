/**
 * Remembers which key each name belongs to. The first key that was proven for a name owns it.
 * (docs/reference/tunnel.md §2)
 */
import {
  evictNamesEveryMs,
  maxNames,
  minNewNamePresenceMs,
  nameKeptMs,
  namesEvictedAtOnce,
  newNameCheckedAfterMs,
  shortPresenceMs,
} from "./limits.ts";

/** `no room`: the relay remembers too many names, and none of them can be removed. */
export type ClaimResult = "granted" | "another's" | "no room";

export interface Names {
  /** @param network from which a new name is claimed. Without it, all such names count as one network */
  claim(name: string, key: string, network?: string): ClaimResult;
  /** The key, base64, that a name belongs to. */
  keyOf(name: string): string | undefined;
  /** Whether the name is not remembered yet. */
  isNew(name: string): boolean;
  /** How long naras with this name have been connected in total. */
  presentMs(name: string): number;
  /** The nara's tunnel has ended, or was never opened. */
  markAbsent(name: string): void;
  /** The slot (slots.ts) that this name had last. */
  lastSlot(name: string): number | undefined;
  setSlot(name: string, slot: number): void;
  /** Removes the name. Any key may claim it again. */
  forget(name: string): void;
  count(): number;
}

interface NameRecord {
  readonly key: string;
  /** When the key claimed the name for the first time. */
  readonly claimedAtMs: number;
  /** The network from which the name was first claimed. */
  readonly network: string;
  seenAtMs: number;
  /** Since when its tunnel has been open or opening. Undefined while there is none. */
  arrivedAtMs: number | undefined;
  /** Total time of its earlier tunnels. */
  earlierPresenceMs: number;
  slot: number | undefined;
}

/**
 * @param isConnected whether the name has an open tunnel. Such a name is never given to another
 *   key.
 * @param onForgotten called with each name that is removed.
 */
export function createNames(
  nowMs: () => number,
  isConnected: (name: string) => boolean,
  onForgotten: (name: string) => void = () => {},
): Names {
  // Ordered by last use, the oldest first.
  const records = new Map<string, NameRecord>();
  /** When each new name was claimed, the oldest first. It stays here until it is checked. */
  const newSinceMs = new Map<string, number>();
  let nextEvictionMs = Number.NEGATIVE_INFINITY;

  const store = (name: string, record: NameRecord): void => {
    records.delete(name);
    records.set(name, record);
  };
  const remove = (name: string): void => {
    records.delete(name);
    newSinceMs.delete(name);
    onForgotten(name);
  };
  const isGoneAndWasBrief = (name: string, record: NameRecord, briefMs: number): boolean =>
    !isConnected(name) && record.arrivedAtMs === undefined && record.earlierPresenceMs < briefMs;
  /** Removes new names that were only used for a moment. */
  const dropBrieflyUsed = (): void => {
    for (const [name, claimedAtMs] of newSinceMs) {
      if (nowMs() - claimedAtMs <= newNameCheckedAfterMs) return;
      newSinceMs.delete(name);
      const record = records.get(name);
      if (record !== undefined && isGoneAndWasBrief(name, record, minNewNamePresenceMs))
        remove(name);
    }
  };
  const dropExpired = (): void => {
    dropBrieflyUsed();
    for (const [name, record] of records) {
      if (nowMs() - record.seenAtMs <= nameKeptMs) return;
      if (isConnected(name)) store(name, { ...record, seenAtMs: nowMs() });
      else remove(name);
    }
  };
  /**
   * Removes names of naras that are gone and were connected only briefly: the newest ones of the networks
   * that have claimed most. So the names of a flood make room for each other, and others stay. Runs rarely,
   * because it checks all names.
   */
  const evictBriefNaras = (): void => {
    if (nowMs() < nextEvictionMs) return;
    nextEvictionMs = nowMs() + evictNamesEveryMs;
    const counts = new Map<string, number>();
    const brief = [...records]
      .filter(([name, record]) => isGoneAndWasBrief(name, record, shortPresenceMs))
      .sort(([, one], [, other]) => one.claimedAtMs - other.claimedAtMs)
      .map(([name, { network }]) => {
        const numberInNetwork = (counts.get(network) ?? 0) + 1;
        counts.set(network, numberInNetwork);
        return { name, numberInNetwork };
      })
      .sort((one, other) => one.numberInNetwork - other.numberInNetwork);
    for (const { name } of brief.slice(-namesEvictedAtOnce)) remove(name);
  };

  return {
    claim: (name, key, network = "") => {
      dropExpired();
      const record = records.get(name);
      if (record !== undefined && record.key !== key) return "another's";
      if (record === undefined && records.size >= maxNames) evictBriefNaras();
      if (record === undefined && records.size >= maxNames) return "no room";
      if (record === undefined) newSinceMs.set(name, nowMs());
      store(name, {
        key,
        claimedAtMs: record?.claimedAtMs ?? nowMs(),
        network: record?.network ?? network,
        seenAtMs: nowMs(),
        arrivedAtMs: record?.arrivedAtMs ?? nowMs(),
        earlierPresenceMs: record?.earlierPresenceMs ?? 0,
        slot: record?.slot,
      });
      return "granted";
    },
    keyOf: (name) => records.get(name)?.key,
    isNew: (name) => {
      dropExpired();
      return !records.has(name);
    },
    presentMs: (name) => {
      const record = records.get(name);
      return record === undefined
        ? 0
        : record.earlierPresenceMs + nowMs() - (record.arrivedAtMs ?? nowMs());
    },
    markAbsent: (name) => {
      const record = records.get(name);
      if (record === undefined) return;
      const now = nowMs();
      const stayedMs = record.earlierPresenceMs + now - (record.arrivedAtMs ?? now);
      store(name, {
        ...record,
        seenAtMs: now,
        arrivedAtMs: undefined,
        earlierPresenceMs: stayedMs,
      });
    },
    lastSlot: (name) => records.get(name)?.slot,
    setSlot: (name, slot) => {
      const record = records.get(name);
      if (record !== undefined) record.slot = slot;
    },
    forget: (name) => {
      if (records.has(name)) remove(name);
    },
    count: () => records.size,
  };
}
