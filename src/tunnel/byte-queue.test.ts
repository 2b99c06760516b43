import fc from "fast-check";
import { expect, test } from "vitest";
import { usedBytes } from "../../tests/support/used-bytes.ts";
import { createByteQueue } from "./byte-queue.ts";

const mib = 1024 * 1024;

test("bytes come out in the order in which they were added, in pieces of any size", () => {
  const size = fc.oneof(fc.nat(3), fc.nat(200), fc.integer({ min: 3_000, max: 70_000 }));
  const step = fc.record({ push: size, spare: fc.constantFrom(0, 100_000), take: size });
  fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
      const queue = createByteQueue();
      const expected: number[] = [];
      let next = 0;
      for (const { push, spare, take } of steps) {
        // A view into a larger buffer, like bytes from a socket.
        const piece = Buffer.from(new ArrayBuffer(push + spare), spare / 2, push);
        for (let at = 0; at < push; at++) piece[at] = next++ & 255;
        for (const byte of piece) expected.push(byte);
        queue.push(piece);
        expect(queue.at(0)).toBe(expected[0]);
        expect(queue.at(expected.length - 1)).toBe(expected.at(-1));
        expect(queue.at(expected.length)).toBe(undefined);
        const taken = queue.take(take);
        expect(Buffer.compare(taken, Uint8Array.from(expected.splice(0, take)))).toBe(0);
        expect(queue.length()).toBe(expected.length);
      }
    }),
    { numRuns: 100 },
  );
});

test("a body in pieces of one byte takes about twice its size in memory, not a hundred times", async () => {
  const before = await usedBytes();
  const queue = createByteQueue();
  for (let count = 0; count < mib; count++) queue.push(new Uint8Array(1));
  expect((await usedBytes()) - before).toBeLessThan(3 * mib);
  expect(queue.length()).toBe(mib);
});

test("a small view does not keep its large buffer in memory", async () => {
  const before = await usedBytes();
  const queue = createByteQueue();
  for (let count = 0; count < 100; count++) queue.push(new Uint8Array(mib).subarray(0, 5_000));
  expect((await usedBytes()) - before).toBeLessThan(2 * mib);
  expect(queue.length()).toBe(500_000);
});
