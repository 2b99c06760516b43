/**
 * A priority queue of timers, implemented as a binary heap. Timers are ordered by due time, and by
 * insertion for equal times.
 */
import type { Cancel } from "../nara/base/ports.ts";

export interface Timer {
  readonly dueMs: number;
  readonly task: () => void;
}

export interface TimerQueue {
  add(dueMs: number, task: () => void): Cancel;
  /** Returns when the earliest timer is due. */
  nextDueMs(): number | undefined;
  /** Removes and returns the earliest timer that is due at or before `untilMs`. */
  take(untilMs: number): Timer | undefined;
}

interface QueuedTimer {
  readonly dueMs: number;
  readonly order: number;
  /** Cleared when the timer is taken or cancelled, so that the task can be garbage-collected. */
  task: (() => void) | undefined;
}

/**
 * Cancelled timers are deleted lazily. The heap is rebuilt only when there are more than this many,
 * and they make up half of it.
 */
const minCancelledForRebuild = 1000;

export function createTimerQueue(): TimerQueue {
  let heap: QueuedTimer[] = [];
  let order = 0;
  let cancelled = 0;

  const isBefore = (a: QueuedTimer, b: QueuedTimer): boolean =>
    a.dueMs < b.dueMs || (a.dueMs === b.dueMs && a.order < b.order);

  const push = (entry: QueuedTimer): void => {
    let index = heap.push(entry) - 1;
    while (index > 0) {
      const parentIndex = (index - 1) >> 1;
      const parent = heap[parentIndex];
      if (parent === undefined || !isBefore(entry, parent)) break;
      heap[index] = parent;
      index = parentIndex;
    }
    heap[index] = entry;
  };

  const pop = (): void => {
    const last = heap.pop();
    if (last === undefined || heap.length === 0) return;
    let index = 0;
    for (;;) {
      const left = 2 * index + 1;
      const [leftChild, rightChild] = [heap[left], heap[left + 1]];
      if (leftChild === undefined) break;
      const isRight = rightChild !== undefined && isBefore(rightChild, leftChild);
      const child = isRight ? rightChild : leftChild;
      if (!isBefore(child, last)) break;
      heap[index] = child;
      index = isRight ? left + 1 : left;
    }
    heap[index] = last;
  };

  const removeCancelled = (): void => {
    const active = heap.filter(({ task }) => task !== undefined);
    heap = [];
    cancelled = 0;
    for (const entry of active) push(entry);
  };

  const peek = (): QueuedTimer | undefined => {
    while (heap[0] !== undefined && heap[0].task === undefined) {
      pop();
      cancelled -= 1;
    }
    return heap[0];
  };

  return {
    add(dueMs, task) {
      const entry: QueuedTimer = { dueMs, order: order++, task };
      push(entry);
      return () => {
        if (entry.task === undefined) return;
        entry.task = undefined;
        cancelled += 1;
        if (cancelled > Math.max(minCancelledForRebuild, heap.length / 2)) removeCancelled();
      };
    },
    nextDueMs: () => peek()?.dueMs,
    take(untilMs) {
      const first = peek();
      if (first?.task === undefined || first.dueMs > untilMs) return undefined;
      const { dueMs, task } = first;
      pop();
      first.task = undefined;
      return { dueMs, task };
    },
  };
}
