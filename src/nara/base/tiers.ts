/**
 * Trust tiers, and a bounded map that evicts the entries of the least trusted naras first.
 * trust/trust.ts assigns a tier to each nara.
 */

/**
 * The tiers in ascending order of trust:
 *
 * - `new`: any nara that qualifies for no other tier.
 * - `stayed`: has been online for ten minutes.
 * - `trusted`: has been online for a day, or is trusted for another reason (see trust/trust.ts).
 * - `bootstrap`: a bootstrap peer, which is a resident of this nara's own server.
 */
export const trustTiers = ["new", "stayed", "trusted", "bootstrap"] as const;

export type TrustTier = (typeof trustTiers)[number];

/** Returns the tier of the named nara, or "new" if the nara is unknown. */
export type TierOf = (name: string) => TrustTier;

/** Returns whether observations and checkpoint votes from naras of this tier are accepted. */
export const isTrustedTier = (tier: TrustTier): boolean =>
  tier === "trusted" || tier === "bootstrap";

/** Returns the lowest tier among the named naras, or "new" if `names` is empty. */
export const lowestTier = (tierOf: TierOf, names: readonly string[]): TrustTier =>
  trustTiers.find((tier) => names.some((name) => tierOf(name) === tier)) ?? "new";

export interface TieredStoreOptions<Value> {
  /** Maximum number of entries. */
  readonly max: number;
  /** Returns the tier of an entry. Called only during eviction. */
  tierOf(key: string, value: Value): TrustTier;
  /** Returns the uptime of an entry's nara, which orders evictions within a tier. Defaults to 0. */
  onlineMsOf?(value: Value): number;
  /** Called after an entry has been evicted. */
  onEvicted?(key: string, value: Value): void;
}

interface StoreEntry<Value> {
  readonly key: string;
  value: Value;
  /** Sequence number of the last write to this entry. */
  writeSequence: number;
}

/** Fraction of the capacity that is reserved for the tier "new". */
const newcomersShare = 1 / 4;
/**
 * Fraction of the capacity that is evicted at once. Eviction scans all entries, so batching
 * amortises its cost.
 */
const evictedShare = 1 / 20;

/**
 * Creates a bounded map for data that an attacker can create with Sybil identities, such as keys
 * and names. Each entry has a trust tier.
 *
 * A full store evicts up to 5 % of its entries:
 *
 * 1. If the tier "new" fills at least a quarter of the capacity, the least recently set entries of
 *    that tier are evicted.
 * 2. Otherwise, entries of the tier "stayed" are evicted, followed by "trusted". Within a tier, the
 *    entry with the lowest uptime goes first. In a tie, the most recently added entry goes first.
 *
 * Entries of bootstrap peers are never evicted. A flood of new identities can take over at most a
 * quarter of a full store.
 */
export function createTieredStore<Value>(options: TieredStoreOptions<Value>) {
  const { max, tierOf, onlineMsOf = () => 0, onEvicted } = options;
  const entries = new Map<string, StoreEntry<Value>>();
  let writeCount = 0;

  const evictBatch = (): void => {
    const all = [...entries.values()];
    const tiers = all.map(({ key, value }) => tierOf(key, value));
    const ofTier = (tier: TrustTier) => all.filter((_, index) => tiers[index] === tier);
    const newcomers = ofTier("new").sort((a, b) => a.writeSequence - b.writeSequence);
    const surplus = newcomers.slice(0, Math.max(0, newcomers.length - max * newcomersShare + 1));
    const byUptime = (tier: TrustTier) =>
      ofTier(tier)
        .reverse()
        .sort((a, b) => onlineMsOf(a.value) - onlineMsOf(b.value));
    const evicted = surplus.length > 0 ? surplus : [...byUptime("stayed"), ...byUptime("trusted")];
    for (const { key, value } of evicted.slice(0, Math.ceil(max * evictedShare))) {
      entries.delete(key);
      onEvicted?.(key, value);
    }
  };

  return {
    get: (key: string): Value | undefined => entries.get(key)?.value,
    /** Adds or replaces an entry. May evict other entries, but never the one being set. */
    set(key: string, value: Value): void {
      const existing = entries.get(key);
      writeCount += 1;
      if (existing !== undefined) {
        existing.value = value;
        existing.writeSequence = writeCount;
        return;
      }
      if (entries.size >= max) evictBatch();
      entries.set(key, { key, value, writeSequence: writeCount });
    },
    delete: (key: string): void => void entries.delete(key),
    /** Iterates over the entries in insertion order. */
    *entries(): Iterable<readonly [string, Value]> {
      for (const { key, value } of entries.values()) yield [key, value];
    },
    get size() {
      return entries.size;
    },
  };
}
