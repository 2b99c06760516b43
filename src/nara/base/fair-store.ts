/**
 * A map of limited size for things that others can create at no cost, such as keys and names. Each
 * entry has an owner, and a tier of trust.
 *
 * A full store forgets a twentieth of its entries, in this order:
 *
 * 1. Entries of the tier "new", until they have a quarter of the places. The least recently set go first.
 * 2. Entries of the tiers "stayed" and then "trusted". Those with the least time online go first, and of
 *    equal ones the last added.
 *
 * Within a tier, the owners with most entries lose theirs first. Entries of guides are never forgotten.
 * So a flood displaces only itself and other newcomers, and there is always room for a newcomer.
 */
import type { TrustTier } from "./tiers.ts";

export interface FairStore<Value> {
  get(key: string): Value | undefined;
  /** Adds or replaces an entry. Other entries may be forgotten, but never this one. */
  set(key: string, value: Value): void;
  delete(key: string): void;
  /** In the order in which they were added. */
  entries(): Iterable<readonly [string, Value]>;
  readonly size: number;
}

export interface FairStoreParts<Value> {
  /** Largest number of entries. */
  readonly max: number;
  /** Only called when the store is full. */
  tierOf(key: string, value: Value): TrustTier;
  /** Only called when the store is full. By default, all entries are equal. */
  onlineMsOf?(value: Value): number;
  /** By default, each entry has its own owner. */
  ownerOf?(key: string, value: Value): string;
  /** Called after an entry was forgotten to make room. */
  onEvicted?(key: string, value: Value): void;
}

interface StoreEntry<Value> {
  readonly key: string;
  value: Value;
  /** A consecutive number. */
  setAt: number;
}

const newcomersShare = 1 / 4;
/** Choosing what to forget reads all entries, so it must not happen for each new one. */
const evictedShare = 1 / 20;

export function createFairStore<Value>(parts: FairStoreParts<Value>): FairStore<Value> {
  const { max, tierOf, ownerOf = (key) => key, onlineMsOf = () => 0, onEvicted } = parts;
  const entries = new Map<string, StoreEntry<Value>>();
  let setCount = 0;

  /** @param keptFirst the entries of one tier. @returns the same entries, in the order of eviction */
  const largestOwnersFirst = (keptFirst: readonly StoreEntry<Value>[]): StoreEntry<Value>[] => {
    const counts = new Map<string, number>();
    const numbered = keptFirst.map((entry) => {
      const owner = ownerOf(entry.key, entry.value);
      const count = (counts.get(owner) ?? 0) + 1;
      counts.set(owner, count);
      return { entry, count };
    });
    return numbered
      .sort((one, other) => one.count - other.count)
      .map(({ entry }) => entry)
      .reverse();
  };

  const makeRoom = (): void => {
    const all = [...entries.values()];
    const tiers = all.map(({ key, value }) => tierOf(key, value));
    const ofTier = (tier: TrustTier) => all.filter((_, at) => tiers[at] === tier);
    const newcomers = largestOwnersFirst(ofTier("new").sort((a, b) => b.setAt - a.setAt));
    const surplus = newcomers.slice(0, Math.max(0, newcomers.length - max * newcomersShare + 1));
    const known = (tier: TrustTier) =>
      largestOwnersFirst(ofTier(tier).sort((a, b) => onlineMsOf(b.value) - onlineMsOf(a.value)));
    const evicted = surplus.length > 0 ? surplus : [...known("stayed"), ...known("trusted")];
    for (const { key, value } of evicted.slice(0, Math.ceil(max * evictedShare))) {
      entries.delete(key);
      onEvicted?.(key, value);
    }
  };

  return {
    get: (key) => entries.get(key)?.value,
    set(key, value) {
      const known = entries.get(key);
      setCount += 1;
      if (known !== undefined) {
        known.value = value;
        known.setAt = setCount;
        return;
      }
      if (entries.size >= max) makeRoom();
      entries.set(key, { key, value, setAt: setCount });
    },
    delete: (key) => void entries.delete(key),
    *entries() {
      for (const { key, value } of entries.values()) yield [key, value];
    },
    get size() {
      return entries.size;
    },
  };
}
