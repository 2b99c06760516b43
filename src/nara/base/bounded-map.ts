/**
 * Sets an entry of a map with limited size. It becomes the newest one. If there are more than `max`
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
export interface BoundedMap<Value> {
  get(key: string): Value | undefined;
  set(key: string, value: Value): void;
}

/** Keeps two maps. When the newer one is full, the older one is deleted as a whole. */
export function createBoundedMap<Value>(bound: number): BoundedMap<Value> {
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
  const results = new Map<string, Result>();
  return (...values) => {
    const key = JSON.stringify(values);
    if (key.length > maxKeyLength) return compute(...values);
    const result = results.get(key) ?? compute(...values);
    setNewest(results, key, result, max);
    return result;
  };
}
