/** Builds a long list over several frames, so that its top is painted without waiting for the rest. */

import { type Accessor, createSignal, onCleanup, untrack } from "solid-js";
import { afterNextFrame } from "./start-queue.ts";

/**
 * Returns the first `step` items, and as many more after each frame. Once it has caught up, it
 * returns all items, however many are added.
 */
export function createPacedList<Item>(
  items: Accessor<readonly Item[]>,
  step: number,
  afterFrame = (run: () => void): void => afterNextFrame(window, run),
): Accessor<readonly Item[]> {
  const [count, setCount] = createSignal(0);
  const grow = (): void => {
    const next = untrack(count) + step;
    const isComplete = next === Infinity || next >= untrack(items).length;
    setCount(isComplete ? Infinity : next);
    if (!isComplete) afterFrame(grow);
  };
  grow();
  onCleanup(() => setCount(Infinity));
  return () => items().slice(0, count());
}
