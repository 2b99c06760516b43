/**
 * A FIFO queue of bytes whose memory use stays within about twice its content, even if the bytes
 * arrive in tiny chunks. A plain list of chunks has no such bound: a one-byte array costs about 100
 * bytes, and a view pins its whole underlying buffer.
 */
export interface ByteQueue {
  /** Returns the number of bytes in the queue. */
  length(): number;
  /**
   * Returns the memory that the queue retains, in bytes, including unused space and object
   * overhead.
   */
  retainedBytes(): number;
  /**
   * Appends bytes. The queue may store them without copying, so the caller must not modify them
   * afterwards.
   */
  push(chunk: Uint8Array): void;
  /**
   * Returns the byte at an index without removing it, or undefined if the index is past the end.
   */
  at(index: number): number | undefined;
  /** Removes and returns the first `count` bytes as one array, or all bytes if there are fewer. */
  take(count: number): Uint8Array;
  clear(): void;
}

interface Block {
  bytes: Uint8Array;
  /** Index of the first byte that is still in the queue. */
  start: number;
  /**
   * Index after the last byte. If `isOwnMemory` is true, more bytes can be written from here on.
   */
  end: number;
  /**
   * Whether the queue allocated `bytes`. False for a caller's chunk that was stored without
   * copying.
   */
  readonly isOwnMemory: boolean;
}

const smallestBlockBytes = 64;
const largestBlockBytes = 64 * 1024;
/**
 * Chunks of at least this size are stored without copying, because their object overhead is
 * negligible.
 */
const minUncopiedBytes = 4 * 1024;
/** The estimated object overhead of one block. */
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
  const copyIn = (chunk: Uint8Array): void => {
    const last = blocks.at(-1);
    const freeBytes = last?.isOwnMemory ? last.bytes.length - last.end : 0;
    const fits = chunk.subarray(0, freeBytes);
    if (last !== undefined && fits.length > 0) {
      last.bytes.set(fits, last.end);
      last.end += fits.length;
    }
    const rest = chunk.subarray(fits.length);
    if (rest.length === 0) return;
    // New blocks grow with the queue, so that at most half of the memory is unused.
    const size = Math.max(smallestBlockBytes, rest.length, Math.min(length, largestBlockBytes));
    const bytes = new Uint8Array(size);
    bytes.set(rest);
    append(bytes, rest.length, true);
  };
  /**
   * Shrinks the last block if more than half of it is unused. Call it when no more bytes will be
   * written to that block.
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
    push: (chunk) => {
      if (chunk.length === 0) return;
      // Most bodies arrive as a single chunk, so the first chunk is not copied even if it is small.
      if ((length === 0 || chunk.length >= minUncopiedBytes) && fillsItsBuffer(chunk)) {
        trimLast();
        // Use a plain Uint8Array, because `slice` on a Node `Buffer` does not copy.
        const bytes = new Uint8Array(chunk.buffer, chunk.byteOffset, chunk.length);
        append(bytes, bytes.length, false);
      } else copyIn(chunk);
      length += chunk.length;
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

/** Returns whether a chunk covers at least half of its underlying buffer. */
const fillsItsBuffer = (chunk: Uint8Array): boolean => chunk.length * 2 >= chunk.buffer.byteLength;
