/**
 * A queue of bytes, first in, first out. It takes at most about twice the size of the bytes in
 * memory, even when they come in small pieces. A list of the pieces would take more: an array of
 * one byte costs about 100 bytes, and a piece that is a view keeps its whole buffer in memory.
 */
export interface ByteQueue {
  /** How many bytes are in the queue. */
  length(): number;
  /** The memory that the queue retains, including unused space and the objects of its blocks. */
  retainedBytes(): number;
  /** Adds bytes. The caller must not change them afterwards: they may not be copied. */
  push(piece: Uint8Array): void;
  /** The byte at this index, without removing it. Undefined after the end. */
  at(index: number): number | undefined;
  /** Removes the first `count` bytes, or all if there are fewer, and returns them in one piece. */
  take(count: number): Uint8Array;
  clear(): void;
}

interface Block {
  bytes: Uint8Array;
  /** Index of the first byte that is still in the queue. */
  start: number;
  /** Index after the last byte. The rest of `bytes` can be filled if `isOwnMemory` is true. */
  end: number;
  /** Whether this queue created `bytes`. False for a piece that was kept without copying. */
  readonly isOwnMemory: boolean;
}

const smallestBlockBytes = 64;
const largestBlockBytes = 64 * 1024;
/** From this size on, the memory for one more object does not matter. */
const minUncopiedBytes = 4 * 1024;
const bytesPerBlock = 256;

const memoryOf = ({ bytes }: Block): number => bytes.buffer.byteLength + bytesPerBlock;

export function createByteQueue(): ByteQueue {
  const blocks: Block[] = [];
  let length = 0;
  let retainedBytes = 0;

  const append = (bytes: Uint8Array, end: number, isOwnMemory: boolean): void => {
    const block = { bytes, start: 0, end, isOwnMemory };
    blocks.push(block);
    retainedBytes += memoryOf(block);
  };
  const removeFirst = (count: number): void => {
    for (const block of blocks.splice(0, count)) retainedBytes -= memoryOf(block);
  };
  const copyIn = (piece: Uint8Array): void => {
    const last = blocks.at(-1);
    const freeBytes = last?.isOwnMemory ? last.bytes.length - last.end : 0;
    const fits = piece.subarray(0, freeBytes);
    if (last !== undefined && fits.length > 0) {
      last.bytes.set(fits, last.end);
      last.end += fits.length;
    }
    const rest = piece.subarray(fits.length);
    if (rest.length === 0) return;
    // New blocks grow with the queue, so that at most half of the memory is unused.
    const size = Math.max(smallestBlockBytes, rest.length, Math.min(length, largestBlockBytes));
    const bytes = new Uint8Array(size);
    bytes.set(rest);
    append(bytes, rest.length, true);
  };
  /**
   * Frees the unused part of the last block. Call it when nothing more will be added to that block.
   */
  const trimLast = (): void => {
    const last = blocks.at(-1);
    if (last === undefined || !last.isOwnMemory || last.end * 2 >= last.bytes.length) return;
    retainedBytes -= last.bytes.length - last.end;
    last.bytes = last.bytes.slice(0, last.end);
  };

  return {
    length: () => length,
    retainedBytes: () => retainedBytes,
    push: (piece) => {
      if (piece.length === 0) return;
      // Most bodies arrive in one piece, so the first one is worth an object of its own.
      if ((length === 0 || piece.length >= minUncopiedBytes) && fillsItsBuffer(piece)) {
        trimLast();
        // Not a `Buffer`, because its `slice` does not copy.
        const bytes = new Uint8Array(piece.buffer, piece.byteOffset, piece.length);
        append(bytes, bytes.length, false);
      } else copyIn(piece);
      length += piece.length;
    },
    at: (index) => {
      let offset = index;
      for (const { bytes, start, end } of blocks) {
        if (offset < end - start) return bytes[start + offset];
        offset -= end - start;
      }
      return undefined;
    },
    take: (count) => {
      const size = Math.min(count, length);
      const [first] = blocks;
      if (first === undefined || size === 0) return new Uint8Array();
      length -= size;
      if (first.end - first.start >= size) {
        const taken = first.bytes.subarray(first.start, first.start + size);
        first.start += size;
        if (first.start === first.end) removeFirst(1);
        return taken;
      }
      const taken = new Uint8Array(size);
      let filled = 0;
      let used = 0;
      for (const block of blocks) {
        const part = block.bytes.subarray(block.start, block.end).subarray(0, size - filled);
        taken.set(part, filled);
        filled += part.length;
        block.start += part.length;
        if (block.start < block.end) break;
        used += 1;
      }
      removeFirst(used);
      return taken;
    },
    clear: () => {
      removeFirst(blocks.length);
      length = 0;
    },
  };
}

/** Whether a piece uses at least half of the buffer that it keeps in memory. */
const fillsItsBuffer = (piece: Uint8Array): boolean => piece.length * 2 >= piece.buffer.byteLength;
