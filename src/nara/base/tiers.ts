/** The one measure of trust, and a store that evicts by it. trust/trust.ts decides which nara has which tier. */

/** From the least trusted to the most trusted. */
export const trustTiers = ["new", "stayed", "trusted", "guide"] as const;

export type TrustTier = (typeof trustTiers)[number];

/** Returns the tier of the nara with this name; "new" for an unknown one. */
export type TierOf = (name: string) => TrustTier;

/** Whether the reports and votes of such a nara count. */
export const isTrustedTier = (tier: TrustTier): boolean => tier === "trusted" || tier === "guide";

/** The tier of the least trusted of these naras. */
export const lowestTier = (tierOf: TierOf, names: readonly string[]): TrustTier =>
  trustTiers.find((tier) => names.some((name) => tierOf(name) === tier)) ?? "new";

export interface TieredStoreOptions<Value> {
  /** Largest number of entries. */
  readonly max: number;
  /** Only called when the store is full. */
  tierOf(key: string, value: Value): TrustTier;
  /** Only called when the store is full. By default, all entries are equal. */
  onlineMsOf?(value: Value): number;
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

/**
 * A map of limited size for things that others can create at no cost, such as keys and names. Each
 * entry has a tier of trust.
 *
 * A full store forgets a twentieth of its entries, in this order:
 *
 * 1. Entries of the tier "new", until they have a quarter of the places. The least recently set go first.
 * 2. Entries of the tiers "stayed" and then "trusted". Those with the least time online go first, and of
 *    equal ones the last added.
 *
 * Entries of guides are never forgotten.
 * So a flood displaces only itself and other newcomers, and there is always room for a newcomer.
 */
export function createTieredStore<Value>(options: TieredStoreOptions<Value>) {
  const { max, tierOf, onlineMsOf = () => 0, onEvicted } = options;
  const entries = new Map<string, StoreEntry<Value>>();
  let setCount = 0;

  const makeRoom = (): void => {
    const all = [...entries.values()];
    const tiers = all.map(({ key, value }) => tierOf(key, value));
    const ofTier = (tier: TrustTier) => all.filter((_, at) => tiers[at] === tier);
    const newcomers = ofTier("new").sort((a, b) => a.setAt - b.setAt);
    const surplus = newcomers.slice(0, Math.max(0, newcomers.length - max * newcomersShare + 1));
    const known = (tier: TrustTier) =>
      ofTier(tier)
        .reverse()
        .sort((a, b) => onlineMsOf(a.value) - onlineMsOf(b.value));
    const evicted = surplus.length > 0 ? surplus : [...known("stayed"), ...known("trusted")];
    for (const { key, value } of evicted.slice(0, Math.ceil(max * evictedShare))) {
      entries.delete(key);
      onEvicted?.(key, value);
    }
  };

  return {
    get: (key: string): Value | undefined => entries.get(key)?.value,
    /** Adds or replaces an entry. Other entries may be forgotten, but never this one. */
    set(key: string, value: Value): void {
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
    delete: (key: string): void => void entries.delete(key),
    /** In the order in which they were added. */
    *entries(): Iterable<readonly [string, Value]> {
      for (const { key, value } of entries.values()) yield [key, value];
    },
    get size() {
      return entries.size;
    },
  };
}
