/**
 * A sorted list of slots, divided into chunks. Adding or removing a slot takes two binary searches
 * and moves at most one chunk, for any number of slots.
 */

export interface SlotOrder {
  add(slot: number): void;
  /** The slot must have been added, and its order must not have changed since. */
  remove(slot: number): void;
  /** @param isReached as in `from`. Without it, the result is the first slot of all. */
  first(isReached?: (slot: number) => boolean): number | undefined;
  /**
   * The slots from the first one for which `isReached` returns true. It must return true for all
   * slots after that one, too.
   */
  from(isReached: (slot: number) => boolean): Iterable<number>;
  /**
   * The slots in reverse order, beginning with the last one for which `isBeyond` returns false. It
   * must return true for all slots after that one.
   */
  backwards(isBeyond?: (slot: number) => boolean): Iterable<number>;
}

interface SlotChunk {
  readonly slots: Int32Array;
  size: number;
}

/** With this length there are few chunks, and moving one takes little time. */
const chunkLength = 512;

/** @param isBefore whether `left` comes before `right`, for any two different slots */
export function createSlotOrder(isBefore: (left: number, right: number) => boolean): SlotOrder {
  /** No chunk is empty. */
  const chunks: SlotChunk[] = [];

  /** Index of the last chunk that begins at or before the slot; 0 if all begin after it. */
  const chunkFor = (slot: number): number => {
    const after = firstIndex(chunks.length, (index) => isBefore(slot, slotAt(chunks[index], 0)));
    return Math.max(0, after - 1);
  };

  /** Most slots are added at the end. */
  const append = (slot: number, last: SlotChunk | undefined): void => {
    const chunk = last === undefined || last.size === chunkLength ? emptyChunk() : last;
    if (chunk !== last) chunks.push(chunk);
    chunk.slots[chunk.size++] = slot;
  };

  const insert = (slot: number): void => {
    let index = chunkFor(slot);
    if (chunks[index]?.size === chunkLength) {
      split(index);
      index = chunkFor(slot);
    }
    const chunk = chunks[index];
    if (chunk === undefined) return;
    const place = placeOf(chunk, (other) => isBefore(slot, other));
    chunk.slots.copyWithin(place + 1, place, chunk.size);
    chunk.slots[place] = slot;
    chunk.size++;
  };

  const split = (index: number): void => {
    const chunk = chunks[index];
    if (chunk === undefined) return;
    const half = chunk.size >> 1;
    const upper = emptyChunk();
    upper.slots.set(chunk.slots.subarray(half, chunk.size));
    upper.size = chunk.size - half;
    chunk.size = half;
    chunks.splice(index + 1, 0, upper);
  };

  /** Joins a chunk with the next one if both together fill at most half a chunk. */
  const joinWithNext = (index: number): void => {
    const chunk = chunks[index];
    const next = chunks[index + 1];
    if (chunk === undefined || next === undefined) return;
    if (chunk.size + next.size > chunkLength >> 1) return;
    chunk.slots.set(next.slots.subarray(0, next.size), chunk.size);
    chunk.size += next.size;
    chunks.splice(index + 1, 1);
  };

  return {
    add(slot) {
      const last = chunks.at(-1);
      if (last === undefined || !isBefore(slot, slotAt(last, last.size - 1))) append(slot, last);
      else insert(slot);
    },
    remove(slot) {
      // A full ledger mostly removes the first slot.
      const index = slot === slotAt(chunks[0], 0) ? 0 : chunkFor(slot);
      const chunk = chunks[index];
      if (chunk === undefined) return;
      // A binary search would compare times, which allocates memory and so causes pauses.
      const place = chunk.slots.indexOf(slot);
      if (place < 0 || place >= chunk.size) return;
      chunk.slots.copyWithin(place, place + 1, chunk.size);
      chunk.size--;
      if (chunk.size === 0) chunks.splice(index, 1);
      else joinWithNext(index);
    },
    first(isReached) {
      if (isReached === undefined) return chunks[0]?.slots[0];
      const after = firstIndex(chunks.length, (index) => isReached(slotAt(chunks[index], 0)));
      const chunk = chunks[after - 1];
      const place = chunk === undefined ? 0 : placeOf(chunk, isReached);
      return chunk !== undefined && place < chunk.size
        ? chunk.slots[place]
        : chunks[after]?.slots[0];
    },
    *from(isReached) {
      const after = firstIndex(chunks.length, (index) => isReached(slotAt(chunks[index], 0)));
      const begin = Math.max(0, after - 1);
      for (let index = begin; index < chunks.length; index++) {
        const chunk = chunks[index] ?? emptyChunk();
        const place = index === begin ? placeOf(chunk, isReached) : 0;
        yield* chunk.slots.subarray(place, chunk.size);
      }
    },
    *backwards(isBeyond = () => false) {
      const end = firstIndex(chunks.length, (index) => isBeyond(slotAt(chunks[index], 0)));
      for (let index = end - 1; index >= 0; index--) {
        const chunk = chunks[index] ?? emptyChunk();
        const size = index === end - 1 ? placeOf(chunk, isBeyond) : chunk.size;
        for (let place = size - 1; place >= 0; place--) yield slotAt(chunk, place);
      }
    },
  };
}

const emptyChunk = (): SlotChunk => ({ slots: new Int32Array(chunkLength), size: 0 });

const slotAt = (chunk: SlotChunk | undefined, place: number): number => chunk?.slots[place] ?? -1;

const placeOf = (chunk: SlotChunk, isReached: (slot: number) => boolean): number =>
  firstIndex(chunk.size, (place) => isReached(slotAt(chunk, place)));

/**
 * The first index below `end` for which `isReached` returns true, else `end`. It must return true
 * for all indexes after that one, too.
 */
function firstIndex(end: number, isReached: (index: number) => boolean): number {
  let low = 0;
  let high = end;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isReached(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}
