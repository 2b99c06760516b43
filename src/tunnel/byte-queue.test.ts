import fc from "fast-check";
import { expect, test } from "vitest";
import { createByteQueue } from "./byte-queue.ts";

test("bytes are returned in FIFO order, for chunks of any size", () => {
  const size = fc.oneof(fc.nat(3), fc.nat(200), fc.integer({ min: 3_000, max: 70_000 }));
  const step = fc.record({ push: size, spare: fc.constantFrom(0, 100_000), take: size });
  fc.assert(
    fc.property(fc.array(step, { maxLength: 40 }), (steps) => {
      const queue = createByteQueue();
      const expected: number[] = [];
      let next = 0;
      for (const { push, spare, take } of steps) {
        // A view into a larger buffer, like bytes from a socket.
        const chunk = Buffer.from(new ArrayBuffer(push + spare), spare / 2, push);
        for (let index = 0; index < push; index++) chunk[index] = next++ & 255;
        for (const byte of chunk) expected.push(byte);
        queue.push(chunk);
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
