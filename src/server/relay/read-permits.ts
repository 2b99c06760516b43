/**
 * A resident needs a read permit to decode and verify a list of events, because this takes many times the
 * memory of its bytes. Reading never waits for another nara, so nobody can keep a permit by being slow.
 *
 * Small and large lists have separate pools of heap. A list is admitted while anything of its pool is free.
 * So one list of 3 MB takes the whole pool of large lists, and the others wait in their order.
 */
import { maxFrameBytes } from "../../nara/base/limits.ts";
import type { Clock } from "../../nara/base/ports.ts";
import type { ResidentMemoryLimits } from "./limits.ts";
import { createSemaphore, type Release } from "./semaphore.ts";

/** Resolves when a list of this size may be read. */
export type TakeReadPermit = (bytes: number) => Promise<Release>;

/** A large list is followed by a pause for everything else: 100 ms after 4 MB. */
const bytesPerPauseMs = 40_000;

/** The permits of all residents together. */
export function createReadPermits(
  clock: Pick<Clock, "after">,
  limits: ResidentMemoryLimits,
): TakeReadPermit {
  const take = createPools(limits.heapOfSmallLists, limits.heapOfLargeLists);
  return async (bytes) => {
    const release = await take(bytes);
    return isSmall(bytes) ? release : () => clock.after(bytes / bytesPerPauseMs, release);
  };
}

/**
 * Each source has its own pools, a quarter of the shared size. That is one large list at a time. A request
 * needs a permit from these first, and then a shared one.
 */
export const createReadPermitsOfSource = (limits: ResidentMemoryLimits): TakeReadPermit =>
  createPools(limits.heapOfSmallLists / 4, limits.heapOfLargeLists / 4);

function createPools(heapOfSmallLists: number, heapOfLargeLists: number): TakeReadPermit {
  const small = createSemaphore(heapOfSmallLists);
  const large = createSemaphore(heapOfLargeLists);
  return (bytes) => (isSmall(bytes) ? small : large).take(heapFor(bytes));
}

const isSmall = (bytes: number): boolean => bytes <= maxFrameBytes;

/**
 * Estimates the heap that reading a hostile list needs: its text, its strings, and an object for each
 * event. An empty event has three bytes, but only 10 000 events are read.
 */
const heapFor = (bytes: number): number => 5 * bytes + Math.min(45 * bytes, 3_000_000);
