/**
 * Limits how many long requests or messages may be incomplete at the same time, because the server or a
 * nara keeps what has arrived of each. When all sources have the same number of transfers, the one that has made no progress
 * for longest loses its place.
 */

import type { ClientCountLimits } from "../limits.ts";
import { createClientCounter } from "./client-counter.ts";
import type { NetworkSource } from "./sources.ts";

export interface LongTransferCounter {
  /**
   * Undefined when there is no room.
   *
   * @param cancel ends the transfer when another one takes its place.
   */
  add(source: NetworkSource, cancel: () => void): LongTransfer | undefined;
}

export interface LongTransfer {
  /** Call it with the size of what has arrived. */
  progressedTo(bytes: number): void;
  /** All has arrived. From now on, a transfer of a source with equally many cannot take its place. */
  complete(): void;
  /** Call it when the transfer has ended, or no longer uses memory. */
  release(): void;
}

/** Fewer new bytes are no progress. Otherwise one byte now and then would be enough to keep a place. */
const progressBytes = 64 * 1024;

export function createLongTransferCounter(limits: ClientCountLimits): LongTransferCounter {
  const counter = createClientCounter(limits);
  let steps = 0;
  return {
    add: (source, cancel) => {
      let countedBytes = 0;
      let lastStep = steps++;
      const release = counter.add(source, cancel, () => lastStep);
      if (release === undefined) return undefined;
      return {
        release,
        progressedTo: (bytes) => {
          // A new message begins with fewer bytes than the last one had.
          if (bytes >= countedBytes && bytes < countedBytes + progressBytes) return;
          countedBytes = bytes;
          lastStep = steps++;
        },
        complete: () => {
          lastStep = Number.POSITIVE_INFINITY;
        },
      };
    },
  };
}
