/**
 * A list of numbers that is always sorted. Adding at the end and removing at the front take constant time,
 * which is what a full ledger mostly does. Other positions are found by binary search.
 */
import { firstIndex } from "../ledger/slots.ts";

export type SortedList = ReturnType<typeof createSortedList>;

/** Removed items at the front are cut off when they are this part of the array. */
const wastedShare = 1 / 2;

export function createSortedList() {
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
    add(item: number): void {
      if (item >= (list.at(-1) ?? item)) list.push(item);
      else list.splice(indexFor(item), 0, item);
    },
    /** Removes one occurrence. Returns false if there is none. */
    remove(item: number): boolean {
      const index = list[front] === item ? front : indexFor(item);
      if (list[index] !== item) return false;
      if (index > front) list.splice(index, 1);
      else if (++front > list.length * wastedShare) compact();
      return true;
    },
    /** Callers must neither store nor change the array. */
    items(): readonly number[] {
      if (front > 0) compact();
      return list;
    },
    get size() {
      return list.length - front;
    },
  };
}
