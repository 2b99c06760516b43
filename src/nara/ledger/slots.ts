/**
 * Compact data structures for the event store. Each stored event is identified by an integer, its
 * "slot". To save memory, these structures hold slots in typed arrays instead of objects: columns,
 * linked lists, a sorted list and a hash table.
 */

type Numbers = Int32Array | Float64Array | Uint8Array;

const initialLength = 1024;
/** Columns below this length grow by a half, and longer ones by an eighth. */
const longLength = 16_384;

/**
 * Creates a growable typed array that stores one number per slot. Setting a slot beyond the end
 * grows the array. Long columns use a small growth factor, because copying is cheap and spare
 * capacity wastes memory.
 */
export function createColumn(Kind: new (length: number) => Numbers) {
  let numbers = new Kind(initialLength);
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

/** The sentinel for "no slot". Typed arrays cannot hold `undefined`. */
export const noSlot = -1;

export const emptyList = (): SlotList => ({ first: noSlot, last: noSlot, size: 0 });

/**
 * Creates a family of intrusive doubly linked lists of slots, in insertion order. All lists of a
 * family share two columns of links, which take eight bytes per slot, so a slot can be in only one
 * of them. Removal takes constant time.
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
    /** Unlinks a slot, which must be in `list`. */
    remove(list: SlotList, slot: number): void {
      const previous = before.at(slot);
      const next = after.at(slot);
      if (previous === noSlot) list.first = next;
      else after.set(previous, next);
      if (next === noSlot) list.last = previous;
      else before.set(next, previous);
      list.size--;
    },
    /** Returns the next slot in the list, or {@link noSlot} at the end. */
    next: (slot: number): number => after.at(slot),
    /** Returns the previous slot in the list, or {@link noSlot} at the start. */
    previous: (slot: number): number => before.at(slot),
    /** Iterates over the slots of a list, in insertion order. */
    *walk(list: SlotList | undefined): Iterable<number> {
      for (let slot = list?.first ?? noSlot; slot !== noSlot; slot = after.at(slot)) yield slot;
    },
  };
}

interface SlotChunk {
  readonly slots: Int32Array;
  size: number;
}

/**
 * Slots per chunk: a trade-off between the number of chunks and the cost of shifting within one.
 */
const chunkLength = 512;

/**
 * Creates a sorted list of slots that is split into chunks. Adding or removing a slot needs at most
 * two searches and shifts at most one chunk, regardless of the list's size.
 *
 * @param isBefore a strict total order on slots
 */
export function createSlotOrder(isBefore: (left: number, right: number) => boolean) {
  /** Invariant: no chunk is empty. */
  const chunks: SlotChunk[] = [];
  /**
   * Finger search: the position after the last insertion. History arrives in sorted runs, so the
   * next slot usually belongs there. The finger is only a hint, and is checked before each use.
   */
  const finger = { index: 0, position: 1 };

  /** Returns the index of the last chunk that begins at or before `slot`, or 0 if there is none. */
  const chunkFor = (slot: number): number => {
    const after = firstIndex(chunks.length, (index) => isBefore(slot, slotAt(chunks[index], 0)));
    return Math.max(0, after - 1);
  };

  /** The fast path for the common case that a slot sorts last. */
  const append = (slot: number, last: SlotChunk | undefined): void => {
    const chunk = last === undefined || last.size === chunkLength ? emptyChunk() : last;
    if (chunk !== last) chunks.push(chunk);
    chunk.slots[chunk.size++] = slot;
  };

  /** Returns whether `slot` sorts between the finger's neighbours, in a chunk with space. */
  const fitsAtFinger = (slot: number): boolean => {
    const { index, position } = finger;
    const chunk = chunks[index];
    if (chunk === undefined || chunk.size === chunkLength || position > chunk.size) return false;
    const next = position < chunk.size ? slotAt(chunk, position) : slotAt(chunks[index + 1], 0);
    return next !== noSlot && isBefore(slotAt(chunk, position - 1), slot) && isBefore(slot, next);
  };

  const moveFingerTo = (slot: number): void => {
    finger.index = chunkFor(slot);
    if (chunks[finger.index]?.size === chunkLength) {
      split(finger.index);
      finger.index = chunkFor(slot);
    }
    finger.position = positionIn(chunks[finger.index] ?? emptyChunk(), (other) =>
      isBefore(slot, other),
    );
  };

  const insert = (slot: number): void => {
    if (!fitsAtFinger(slot)) moveFingerTo(slot);
    const chunk = chunks[finger.index];
    if (chunk === undefined) return;
    chunk.slots.copyWithin(finger.position + 1, finger.position, chunk.size);
    chunk.slots[finger.position++] = slot;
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

  /** Merges a chunk with the next one if together they fill at most half a chunk. */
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
    /** Removes a slot. Its sort key must not have changed since it was added. */
    remove(slot: number): void {
      // Fast path: a full ledger usually removes the first slot.
      const index = slot === slotAt(chunks[0], 0) ? 0 : chunkFor(slot);
      const chunk = chunks[index];
      if (chunk === undefined) return;
      // Use a linear search. A binary search would compare timestamps, which allocates and so
      // causes GC pauses.
      const position = chunk.slots.indexOf(slot);
      if (position < 0 || position >= chunk.size) return;
      chunk.slots.copyWithin(position, position + 1, chunk.size);
      chunk.size--;
      if (chunk.size === 0) chunks.splice(index, 1);
      else joinWithNext(index);
    },
    /**
     * Returns the first slot that satisfies the monotonic predicate `isReached`, or the first slot
     * overall if no predicate is given.
     */
    first(isReached?: (slot: number) => boolean): number | undefined {
      if (isReached === undefined) return chunks[0]?.slots[0];
      const after = firstIndex(chunks.length, (index) => isReached(slotAt(chunks[index], 0)));
      const chunk = chunks[after - 1];
      const position = chunk === undefined ? 0 : positionIn(chunk, isReached);
      return chunk !== undefined && position < chunk.size
        ? chunk.slots[position]
        : chunks[after]?.slots[0];
    },
    /**
     * Iterates from the first slot that satisfies `isReached`. The predicate must be monotonic:
     * once true, it is true for all later slots.
     */
    *from(isReached: (slot: number) => boolean): Iterable<number> {
      const after = firstIndex(chunks.length, (index) => isReached(slotAt(chunks[index], 0)));
      const begin = Math.max(0, after - 1);
      for (let index = begin; index < chunks.length; index++) {
        const chunk = chunks[index] ?? emptyChunk();
        const position = index === begin ? positionIn(chunk, isReached) : 0;
        yield* chunk.slots.subarray(position, chunk.size);
      }
    },
    /**
     * Iterates in reverse, starting at the last slot that does not satisfy `isBeyond`. The
     * predicate must be monotonic.
     */
    *backwards(isBeyond: (slot: number) => boolean = () => false): Iterable<number> {
      const end = firstIndex(chunks.length, (index) => isBeyond(slotAt(chunks[index], 0)));
      for (let index = end - 1; index >= 0; index--) {
        const chunk = chunks[index] ?? emptyChunk();
        const size = index === end - 1 ? positionIn(chunk, isBeyond) : chunk.size;
        for (let position = size - 1; position >= 0; position--) yield slotAt(chunk, position);
      }
    },
    /** Returns a sorted copy of all slots. */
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

const slotAt = (chunk: SlotChunk | undefined, position: number): number =>
  chunk?.slots[position] ?? noSlot;

const positionIn = (chunk: SlotChunk, isReached: (slot: number) => boolean): number =>
  firstIndex(chunk.size, (position) => isReached(slotAt(chunk, position)));

/**
 * Binary search: returns the first index below `end` that satisfies `isReached`, or `end` if there
 * is none. The predicate must be monotonic: once true, it is true for all later indexes.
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

const initialTableLength = 1024;

/**
 * Creates an index from event id to slot, as a hash table with linear probing. Ids are hashes
 * already, so their first digits serve as the hash. A `Map` would need more memory, and under
 * constant insertion and removal it periodically rehashes, which blocks the event loop.
 *
 * @param idOf returns the event id of a slot in the index
 */
export function createIdIndex(idOf: (slot: number) => string) {
  let slots = new Int32Array(initialTableLength).fill(noSlot);
  /**
   * The hash of each entry's id, which lets a probe skip most mismatches without calling `idOf`.
   */
  let hashes = new Int32Array(initialTableLength);
  let size = 0;

  /** Returns the table position of the id, or the free position at which it would be inserted. */
  const probe = (id: string, hash: number): number => {
    const mask = slots.length - 1;
    let position = hash & mask;
    for (let slot = slots[position]; slot !== noSlot; slot = slots[position]) {
      if (slot !== undefined && hashes[position] === hash && idOf(slot) === id) return position;
      position = (position + 1) & mask;
    }
    return position;
  };

  const put = (position: number, slot: number, hash: number): void => {
    slots[position] = slot;
    hashes[position] = hash;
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
      let position = hash & mask;
      while (slots[position] !== noSlot) position = (position + 1) & mask;
      put(position, slot, hash);
    }
  };

  return {
    /** Returns the slot of an id, or undefined if the id is unknown. */
    find(id: string): number | undefined {
      const slot = slots[probe(id, hashOf(id))];
      return slot === noSlot ? undefined : slot;
    },
    /** Adds an id, which must not be in the index yet. */
    add(id: string, slot: number): void {
      if (++size * 4 > slots.length * 3) grow();
      const hash = hashOf(id);
      put(probe(id, hash), slot, hash);
    },
    /**
     * Removes an id, which must be in the index. Uses backward-shift deletion instead of
     * tombstones.
     */
    remove(id: string): void {
      const mask = slots.length - 1;
      let gap = probe(id, hashOf(id));
      let position = gap;
      for (;;) {
        position = (position + 1) & mask;
        const slot = slots[position] ?? noSlot;
        if (slot === noSlot) break;
        // Shift the entry into the gap, unless its probe sequence starts after the gap.
        const hash = hashes[position] ?? 0;
        if (((position - (hash & mask)) & mask) >= ((position - gap) & mask)) {
          put(gap, slot, hash);
          gap = position;
        }
      }
      slots[gap] = noSlot;
      size--;
    },
  };
}

/** Parses the first eight hex digits of an id as a 32-bit integer. */
function hashOf(id: string): number {
  let hash = 0;
  for (let index = 0; index < 8; index++) {
    const code = id.charCodeAt(index);
    hash = (hash << 4) | ((code & 15) + (code >> 6) * 9);
  }
  return hash;
}
