/** A map and a set of limited size. When they are full, they forget the older half of their entries. */

export interface BoundedMap<Value> {
  get(key: string): Value | undefined;
  set(key: string, value: Value): void;
}

export interface BoundedSet {
  has(member: string): boolean;
  add(member: string): void;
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

export function createBoundedSet(bound: number): BoundedSet {
  const { get, set } = createBoundedMap<true>(bound);
  return { has: (member) => get(member) === true, add: (member) => set(member, true) };
}
