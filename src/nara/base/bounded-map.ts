/** A size-bounded `Map`, and memoization with an LRU cache on top of it. */

/** A `Map` with a capacity. When it is full, it evicts the entries that were least recently set. */
export class BoundedMap<Key, Value> extends Map<Key, Value> {
  readonly #capacity: number;

  constructor(capacity: number) {
    super();
    this.#capacity = capacity;
  }

  /** Sets the entry and makes it the newest, so that it comes last in iteration order. */
  override set(key: Key, value: Value): this {
    this.delete(key);
    super.set(key, value);
    if (this.size > this.#capacity) this.#evict();
    return this;
  }

  /**
   * Evicts the oldest entries, plus 0.4 % of the capacity. Evicting in batches is faster, because
   * the JavaScript engine has to skip all deleted entries each time it looks for the oldest entry.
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
 * Longest cache key. V8 gives all very long strings of equal length the same hash, so longer keys
 * would allow hash flooding.
 */
const maxKeyLength = 2000;

/**
 * Memoizes an expensive function with an LRU cache of `maxEntries` results.
 *
 * @param compute a pure function whose arguments are JSON values
 */
export function memoize<Arguments extends readonly unknown[], Output>(
  maxEntries: number,
  compute: (...values: Arguments) => Output,
): (...values: Arguments) => Output {
  const results = new BoundedMap<string, Output>(maxEntries);
  return (...values) => {
    const key = JSON.stringify(values);
    if (key.length > maxKeyLength) return compute(...values);
    const result = results.get(key) ?? compute(...values);
    results.set(key, result);
    return result;
  };
}
