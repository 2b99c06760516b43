/** The bounded cache: a `Map` that evicts its oldest entries, and memoization on top of it. */

/** A `Map` with a capacity. When it is full, it evicts the entries that were least recently set. */
export class BoundedMap<Key, Value> extends Map<Key, Value> {
  readonly #capacity: number;

  constructor(capacity: number) {
    super();
    this.#capacity = capacity;
  }

  /** The entry becomes the newest one, and the last in iteration order. */
  override set(key: Key, value: Value): this {
    this.delete(key);
    super.set(key, value);
    if (this.size > this.#capacity) this.#evict();
    return this;
  }

  /**
   * To find the oldest entry, the engine skips all that were deleted before it, which takes 10 µs in a map
   * of 5000. So a large map amortizes the search by evicting a further 0.4 % of its entries.
   */
  #evict(): void {
    const targetSize = this.#capacity - Math.floor(this.#capacity / 256);
    for (const oldest of this.keys()) {
      if (this.size <= targetSize) return;
      this.delete(oldest);
    }
  }
}

/**
 * V8 gives all very long texts of the same length the same hash. An attacker could make each lookup compare
 * all of them.
 */
const maxKeyLength = 2000;

/**
 * Remembers the newest results of a function that takes long.
 *
 * @param compute gets the same arguments, which must be JSON values. Its result must depend on nothing else.
 */
export function rememberResults<Arguments extends readonly unknown[], Result>(
  max: number,
  compute: (...values: Arguments) => Result,
): (...values: Arguments) => Result {
  const results = new BoundedMap<string, Result>(max);
  return (...values) => {
    const key = JSON.stringify(values);
    if (key.length > maxKeyLength) return compute(...values);
    const result = results.get(key) ?? compute(...values);
    results.set(key, result);
    return result;
  };
}

/**
 * Superseded by `BoundedMap`. Sets an entry of a map with limited size. It becomes the newest one. If there are more than `max`
 * entries, the oldest are deleted.
 *
 * @param max should be a few thousand at most. Finding the oldest entry takes 10 µs in a map of 5000, because
 * the engine skips the entries that were deleted before it. See `createBoundedMap` for larger sizes.
 */
export function setNewest<Key, Value>(
  entries: Map<Key, Value>,
  key: Key,
  value: Value,
  max: number,
): void {
  entries.delete(key);
  entries.set(key, value);
  if (entries.size <= max) return;
  for (const oldest of entries.keys()) {
    entries.delete(oldest);
    if (entries.size <= max) return;
  }
}

/** A map of limited size. When it is full, it forgets the older half of its entries. */
export interface TwoGenerations<Value> {
  get(key: string): Value | undefined;
  set(key: string, value: Value): void;
}

/** Keeps two maps. When the newer one is full, the older one is deleted as a whole. */
export function createBoundedMap<Value>(bound: number): TwoGenerations<Value> {
  let newer = new Map<string, Value>();
  let older = newer;
  return {
    get: (key) => newer.get(key) ?? older.get(key),
    set(key, value) {
      if (newer.size >= bound / 2) [older, newer] = [newer, new Map()];
      newer.set(key, value);
    },
  };
}

/** A set of limited size. When it is full, it forgets the older half of its members. */
export interface BoundedSet {
  has(member: string): boolean;
  add(member: string): void;
}

export function createBoundedSet(bound: number): BoundedSet {
  const { get, set } = createBoundedMap<true>(bound);
  return { has: (member) => get(member) === true, add: (member) => set(member, true) };
}
