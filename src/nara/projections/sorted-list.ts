/**
 * A list that is always sorted. Adding at the end and removing at the front take constant time.
 * Other places are found by binary search.
 */
import { compareTimes } from "../events/sync-event.ts";
export interface SortedList<Item> {
  add(item: Item): void;
  /** Removes the item that `isSame`. Returns false if there is none. */
  remove(item: Item): boolean;
  last(): Item | undefined;
  /** The sorted items. Callers must neither keep nor change the array. */
  items(): readonly Item[];
  readonly size: number;
}

export interface Ordering<Item> {
  /** Negative if `left` comes before `right`, 0 if their order does not matter. */
  compare(left: Item, right: Item): number;
  /** Whether both are the same item. `compare` must return 0 for them. */
  isSame(left: Item, right: Item): boolean;
  /**
   * Whether a new item is inserted before or after its equals. "after" keeps the order of arrival.
   */
  readonly insertEquals: "before" | "after";
}

/** Removed items at the front are cut off when they are this part of the array. */
const wastedShare = 1 / 2;

export function createSortedList<Item>(ordering: Ordering<Item>): SortedList<Item> {
  const { isSame } = ordering;
  let list: Item[] = [];
  /** Items before this index have been removed. */
  let front = 0;

  const removeAt = (index: number): void => {
    if (index > front) {
      list.splice(index, 1);
      return;
    }
    front++;
    if (front > list.length * wastedShare) {
      list = list.slice(front);
      front = 0;
    }
  };

  return {
    add(item) {
      insert(list, item, ordering, front);
    },
    remove(item) {
      const first = list[front];
      const isFirst = first !== undefined && isSame(first, item);
      const index = isFirst ? front : indexIn(list, item, ordering, front);
      if (index < 0) return false;
      removeAt(index);
      return true;
    },
    last: () => (list.length > front ? list[list.length - 1] : undefined),
    items() {
      if (front > 0) {
        list = list.slice(front);
        front = 0;
      }
      return list;
    },
    get size() {
      return list.length - front;
    },
  };
}

/** Inserts an item into an array that is sorted from index `from` on. */
export function insert<Item>(list: Item[], item: Item, ordering: Ordering<Item>, from = 0): void {
  const after = ordering.insertEquals === "after";
  const order = list.length === from ? -1 : ordering.compare(list[list.length - 1] as Item, item);
  if (order < 0 || (after && order === 0)) list.push(item);
  else list.splice(insertionIndex(list, item, ordering, from, after), 0, item);
}

/** Index of the item that `isSame`; -1 if there is none. */
export function indexIn<Item>(
  list: readonly Item[],
  item: Item,
  ordering: Ordering<Item>,
  from = 0,
): number {
  const { compare, isSame } = ordering;
  let index = insertionIndex(list, item, ordering, from, false);
  while (index < list.length && compare(list[index] as Item, item) === 0) {
    if (isSame(list[index] as Item, item)) return index;
    index++;
  }
  return -1;
}

/**
 * The first index whose item does not come before `item`. With `pastEquals` also items that are
 * equal are passed.
 */
function insertionIndex<Item>(
  list: readonly Item[],
  item: Item,
  { compare }: Ordering<Item>,
  from: number,
  pastEquals: boolean,
): number {
  let low = from;
  let high = list.length;
  while (low < high) {
    const middle = (low + high) >>> 1;
    const order = compare(list[middle] as Item, item);
    if (order < 0 || (pastEquals && order === 0)) low = middle + 1;
    else high = middle;
  }
  return low;
}

/** An item with a time and an id. */
export interface Dated {
  readonly id: string;
  /** Unix ns. */
  readonly tsNs: bigint;
}

/** Sorts by time. */
export const byTime = (insertEquals: Ordering<Dated>["insertEquals"]): Ordering<Dated> => ({
  compare: (left, right) => compareTimes(left.tsNs, right.tsNs),
  isSame: (left, right) => left.id === right.id,
  insertEquals,
});

/** Sorts numbers. Equal numbers are the same item. */
export const byValue: Ordering<number> = {
  compare: (left, right) => left - right,
  isSame: (left, right) => left === right,
  insertEquals: "after",
};
