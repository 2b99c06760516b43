/**
 * A sorted list of numbers. Appending an item and removing the first item take amortised constant
 * time. Other positions are found by binary search.
 */
import { firstIndex } from "../ledger/slots.ts";

export interface SortedList {
  add(item: number): void;
  /** Removes one occurrence of `item`. Returns false if there is none. */
  remove(item: number): boolean;
  /** Returns the internal array, which callers must neither retain nor modify. */
  items(): readonly number[];
  readonly size: number;
}

/** The array is compacted when removed items at its front exceed this fraction of its length. */
const wastedShare = 1 / 2;

export function createSortedList(): SortedList {
  let list: number[] = [];
  /** Items before this index have been removed. */
  let front = 0;

  const indexFor = (item: number): number =>
    front + firstIndex(list.length - front, (index) => (list[front + index] ?? item) >= item);

  const compact = (): void => {
    list = list.slice(front);
    front = 0;
  };

  return {
    add(item) {
      if (item >= (list.at(-1) ?? item)) list.push(item);
      else list.splice(indexFor(item), 0, item);
    },
    remove(item) {
      const index = list[front] === item ? front : indexFor(item);
      if (list[index] !== item) return false;
      if (index > front) list.splice(index, 1);
      else if (++front > list.length * wastedShare) compact();
      return true;
    },
    items() {
      if (front > 0) compact();
      return list;
    },
    get size() {
      return list.length - front;
    },
  };
}
