import { firstIndex } from "../ledger/slots.ts";

/** The array is compacted when removed items at its front exceed this fraction of its length. */
const wastedShare = 1 / 2;

/**
 * A sorted list of numbers. Appending an item and removing the first item take amortised constant
 * time. Other positions are found by binary search.
 */
export class SortedList {
  #list: number[] = [];
  /** Items before this index have been removed. */
  #front = 0;

  get size(): number {
    return this.#list.length - this.#front;
  }

  add(item: number): void {
    if (item >= (this.#list.at(-1) ?? item)) this.#list.push(item);
    else this.#list.splice(this.#indexFor(item), 0, item);
  }

  /** Removes one occurrence of `item`. Returns false if there is none. */
  remove(item: number): boolean {
    const index = this.#list[this.#front] === item ? this.#front : this.#indexFor(item);
    if (this.#list[index] !== item) return false;
    if (index > this.#front) this.#list.splice(index, 1);
    else if (++this.#front > this.#list.length * wastedShare) this.#compact();
    return true;
  }

  /** Returns the internal array, which callers must neither retain nor modify. */
  items(): readonly number[] {
    if (this.#front > 0) this.#compact();
    return this.#list;
  }

  #indexFor(item: number): number {
    const front = this.#front;
    return front + firstIndex(this.size, (index) => (this.#list[front + index] ?? item) >= item);
  }

  #compact(): void {
    this.#list = this.#list.slice(this.#front);
    this.#front = 0;
  }
}
