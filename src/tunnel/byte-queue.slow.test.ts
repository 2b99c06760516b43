/** These tests measure the memory of the process, so they run in a process of their own. */
import { expect, test } from "vitest";
import { usedBytes } from "../../tests/support/used-bytes.ts";
import { createByteQueue } from "./byte-queue.ts";

const mib = 1024 * 1024;

test("a body pushed in one-byte chunks uses about twice its size in memory", async () => {
  const before = await usedBytes();
  const queue = createByteQueue();
  for (let count = 0; count < mib; count++) queue.push(new Uint8Array(1));
  expect((await usedBytes()) - before).toBeLessThan(3 * mib);
  expect(queue.length()).toBe(mib);
});

test("a small view does not pin its large buffer", async () => {
  const before = await usedBytes();
  const queue = createByteQueue();
  for (let count = 0; count < 100; count++) queue.push(new Uint8Array(mib).subarray(0, 5_000));
  expect((await usedBytes()) - before).toBeLessThan(2 * mib);
  expect(queue.length()).toBe(500_000);
});
