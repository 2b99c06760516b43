import { createBoundedMap } from "./bounded-map.ts";

/** A set of limited size. When it is full, it forgets the older half of its members. */
export interface BoundedSet {
  has(member: string): boolean;
  add(member: string): void;
}

export function createBoundedSet(bound: number): BoundedSet {
  const { get, set } = createBoundedMap<true>(bound);
  return { has: (member) => get(member) === true, add: (member) => set(member, true) };
}
