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
