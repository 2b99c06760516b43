import { createRoot, createSignal } from "solid-js";
import { expect, test } from "vitest";
import { createPacedList } from "./paced.ts";

test.each([0, 16, 17, 200])("a list of %i builds at most a step for each frame", (length) => {
  const frames: (() => void)[] = [];
  const [items, setItems] = createSignal(Array.from({ length }, (_, index) => index));
  const shown = createRoot(() => createPacedList(items, 16, (run) => void frames.push(run)));
  for (let count = 16; count < length; count += 16) {
    expect(shown()).toEqual(items().slice(0, count));
    frames.shift()?.();
  }
  expect(frames).toEqual([]);
  expect(shown()).toEqual(items());
  setItems([...items(), ...Array<number>(50).fill(0)]);
  expect(shown()).toEqual(items());
});
