import fc from "fast-check";
import { expect, test, vi } from "vitest";
import { createPacer } from "./pacer.ts";
import { scaleOf } from "./strip-scale.ts";

test("a drag has one request under way, and ends at its last moment", async () => {
  const applied: number[] = [];
  let fail = (_error: Error): void => {};
  const response = new Promise((_, reject) => (fail = reject));
  const pacer = createPacer<number>(
    (value) => {
      applied.push(value);
      pacer.track(response);
    },
    async () => {},
  );
  for (let value = 0; value <= 100; value++) await Promise.resolve(pacer.push(value));
  // The finger's value has not caused this work, so it must not wait for it.
  pacer.track(new Promise(() => {}));
  expect(applied).toEqual([0]);
  fail(new Error("no response"));
  await vi.waitFor(() => expect(applied).toEqual([0, 100]));
});

test("the keys and the finger reach both ends of the strip, and only forgotten time precedes it", () => {
  const toMs = 1_800_000_000_123;
  fc.assert(
    fc.property(fc.integer({ min: 5000, max: 2e9 }), fc.boolean(), (spanMs, hasForgotten) => {
      const fromMs = toMs - spanMs;
      const scale = scaleOf({ fromMs, toMs, counts: Array(56).fill(1), hasForgotten });
      const firstMs = scale.momentAt(-1)!;
      expect(scale.move("Home")).toBe(firstMs);
      if (spanMs > 10_000) expect(firstMs < fromMs).toBe(hasForgotten);
      expect([scale.momentAt(1), scale.move("End", firstMs)]).toEqual([undefined, undefined]);
      expect(scale.move("ArrowLeft")).toBeLessThan(toMs);
      let steps = 0;
      for (let at: number | null | undefined = firstMs; at && steps < 99; steps++)
        at = scale.move("ArrowRight", at);
      expect(steps).toBeLessThanOrEqual(67);
    }),
    { seed: 127 },
  );
});
