/** Sorts events, and anything else with a time. Those with the same time stay in their order. */

interface Timed {
  readonly tsNs: bigint;
}

export const oldestFirst = <Item extends Timed>(items: Iterable<Item>): Item[] =>
  [...items].sort((left, right) => compareTimes(left.tsNs, right.tsNs));

export const newestFirst = <Item extends Timed>(items: Iterable<Item>): Item[] =>
  [...items].sort((left, right) => compareTimes(right.tsNs, left.tsNs));

export function compareTimes(left: bigint, right: bigint): number {
  if (left === right) return 0;
  return left < right ? -1 : 1;
}
