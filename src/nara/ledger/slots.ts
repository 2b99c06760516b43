/**
 * Compact data structures for the event store. Each event has a numbered slot, and these structures hold
 * slot numbers in typed arrays instead of objects: columns, linked lists, a sorted list and a hash table.
 */

type Numbers = Int32Array | Float64Array | Uint8Array;

const firstLength = 1024;
/** Shorter columns grow by a half, longer ones by an eighth. */
const longLength = 16_384;

/**
 * Stores one number for each slot in a typed array.
 *
 * The column grows when a slot after its end is set. Copying it is fast, and long columns grow
 * little, so that they waste little memory.
 */
export function createColumn(Kind: new (length: number) => Numbers) {
  let numbers = new Kind(firstLength);
  return {
    at: (slot: number): number => numbers[slot] ?? 0,
    set(slot: number, value: number): void {
      if (slot >= numbers.length) {
        const { length } = numbers;
        const growth = length < longLength ? length >> 1 : length >> 3;
        const longer = new Kind(Math.max(slot + 1, length + growth));
        longer.set(numbers);
        numbers = longer;
      }
      numbers[slot] = value;
    },
  };
}

export interface SlotList {
  first: number;
  last: number;
  size: number;
}

/** Used instead of a slot where there is none. */
export const noSlot = -1;

export const emptyList = (): SlotList => ({ first: noSlot, last: noSlot, size: 0 });

/**
 * Linked lists of slots in order of arrival. The links of all lists are stored in two columns,
 * which takes eight bytes for each slot. Any slot can be removed in constant time. A slot can be in
 * only one list of the same set.
 */
export function createSlotLists() {
  const before = createColumn(Int32Array);
  const after = createColumn(Int32Array);

  return {
    append(list: SlotList, slot: number): void {
      before.set(slot, list.last);
      after.set(slot, noSlot);
      if (list.last === noSlot) list.first = slot;
      else after.set(list.last, slot);
      list.last = slot;
      list.size++;
    },
    /** The slot must be in this list. */
    remove(list: SlotList, slot: number): void {
      const previous = before.at(slot);
      const next = after.at(slot);
      if (previous === noSlot) list.first = next;
      else after.set(previous, next);
      if (next === noSlot) list.last = previous;
      else before.set(next, previous);
      list.size--;
    },
    /** The next slot in the list; {@link noSlot} at the end. */
    next: (slot: number): number => after.at(slot),
    /** All slots of a list, in order of arrival. */
    *walk(list: SlotList | undefined): Iterable<number> {
      for (let slot = list?.first ?? noSlot; slot !== noSlot; slot = after.at(slot)) yield slot;
    },
  };
}

interface SlotChunk {
  readonly slots: Int32Array;
  size: number;
}

/** With this length there are few chunks, and moving one takes little time. */
const chunkLength = 512;

/**
 * A sorted list of slots, divided into chunks. Adding or removing a slot takes two binary searches
 * and moves at most one chunk, for any number of slots.
 *
 * @param isBefore whether `left` comes before `right`, for any two different slots
 */
export function createSlotOrder(isBefore: (left: number, right: number) => boolean) {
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
    add(slot: number): void {
      const last = chunks.at(-1);
      if (last === undefined || !isBefore(slot, slotAt(last, last.size - 1))) append(slot, last);
      else insert(slot);
    },
    /** The slot must have been added, and its order must not have changed since. */
    remove(slot: number): void {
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
    /** @param isReached as in `from`. Without it, the result is the first slot of all. */
    first(isReached?: (slot: number) => boolean): number | undefined {
      if (isReached === undefined) return chunks[0]?.slots[0];
      const after = firstIndex(chunks.length, (index) => isReached(slotAt(chunks[index], 0)));
      const chunk = chunks[after - 1];
      const place = chunk === undefined ? 0 : placeOf(chunk, isReached);
      return chunk !== undefined && place < chunk.size
        ? chunk.slots[place]
        : chunks[after]?.slots[0];
    },
    /**
     * The slots from the first one for which `isReached` returns true. It must return true for all
     * slots after that one, too.
     */
    *from(isReached: (slot: number) => boolean): Iterable<number> {
      const after = firstIndex(chunks.length, (index) => isReached(slotAt(chunks[index], 0)));
      const begin = Math.max(0, after - 1);
      for (let index = begin; index < chunks.length; index++) {
        const chunk = chunks[index] ?? emptyChunk();
        const place = index === begin ? placeOf(chunk, isReached) : 0;
        yield* chunk.slots.subarray(place, chunk.size);
      }
    },
    /**
     * The slots in reverse order, beginning with the last one for which `isBeyond` returns false. It
     * must return true for all slots after that one.
     */
    *backwards(isBeyond: (slot: number) => boolean = () => false): Iterable<number> {
      const end = firstIndex(chunks.length, (index) => isBeyond(slotAt(chunks[index], 0)));
      for (let index = end - 1; index >= 0; index--) {
        const chunk = chunks[index] ?? emptyChunk();
        const size = index === end - 1 ? placeOf(chunk, isBeyond) : chunk.size;
        for (let place = size - 1; place >= 0; place--) yield slotAt(chunk, place);
      }
    },
    /** A copy of all slots. */
    toArray(): Int32Array {
      const all = new Int32Array(chunks.reduce((sum, { size }) => sum + size, 0));
      let offset = 0;
      for (const { slots, size } of chunks) {
        all.set(slots.subarray(0, size), offset);
        offset += size;
      }
      return all;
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
export function firstIndex(end: number, isReached: (index: number) => boolean): number {
  let low = 0;
  let high = end;
  while (low < high) {
    const middle = (low + high) >> 1;
    if (isReached(middle)) high = middle;
    else low = middle + 1;
  }
  return low;
}

const firstTableLength = 1024;

/**
 * Finds the slot of an id. It is a hash table with open addressing. The ids are hashes themselves,
 * so their first digits are the key. It needs a few bytes for each event. A `Map` would rebuild
 * itself now and then while events are added and removed, and block the nara for that time.
 *
 * @param idOf returns the id of a slot that was added
 */
export function createIdIndex(idOf: (slot: number) => string) {
  let slots = new Int32Array(firstTableLength).fill(noSlot);
  /**
   * Hash of the id at the same index. Most different ids can be distinguished by it without calling
   * `idOf`.
   */
  let hashes = new Int32Array(firstTableLength);
  let size = 0;

  /** The index of the id, or the free index at which it would be added. */
  const placeOf = (id: string, hash: number): number => {
    const mask = slots.length - 1;
    let place = hash & mask;
    for (let slot = slots[place]; slot !== noSlot; slot = slots[place]) {
      if (slot !== undefined && hashes[place] === hash && idOf(slot) === id) return place;
      place = (place + 1) & mask;
    }
    return place;
  };

  const put = (place: number, slot: number, hash: number): void => {
    slots[place] = slot;
    hashes[place] = hash;
  };

  const grow = (): void => {
    const before = { slots, hashes };
    slots = new Int32Array(before.slots.length * 2).fill(noSlot);
    hashes = new Int32Array(slots.length);
    const mask = slots.length - 1;
    for (let index = 0; index < before.slots.length; index++) {
      const slot = before.slots[index] ?? noSlot;
      if (slot === noSlot) continue;
      const hash = before.hashes[index] ?? 0;
      let place = hash & mask;
      while (slots[place] !== noSlot) place = (place + 1) & mask;
      put(place, slot, hash);
    }
  };

  return {
    /** {@link noSlot} if the id is unknown. */
    find: (id: string): number => slots[placeOf(id, hashOf(id))] ?? noSlot,
    /** The id must not have been added yet. */
    add(id: string, slot: number): void {
      if (++size * 4 > slots.length * 3) grow();
      const hash = hashOf(id);
      put(placeOf(id, hash), slot, hash);
    },
    /** The id must have been added. */
    remove(id: string): void {
      const mask = slots.length - 1;
      let gap = placeOf(id, hashOf(id));
      let place = gap;
      for (;;) {
        place = (place + 1) & mask;
        const slot = slots[place] ?? noSlot;
        if (slot === noSlot) break;
        // Moves the entry into the gap, unless a search for it would begin after the gap.
        const hash = hashes[place] ?? 0;
        if (((place - (hash & mask)) & mask) >= ((place - gap) & mask)) {
          put(gap, slot, hash);
          gap = place;
        }
      }
      slots[gap] = noSlot;
      size--;
    },
  };
}

/** The first eight hex digits as a number. */
function hashOf(id: string): number {
  let hash = 0;
  for (let index = 0; index < 8; index++) {
    const code = id.charCodeAt(index);
    hash = (hash << 4) | ((code & 15) + (code >> 6) * 9);
  }
  return hash;
}
