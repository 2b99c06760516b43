import { expect, onTestFinished, test, vi } from "vitest";
import { createSystemRandom } from "./random.ts";

test("the requested number of bytes is returned, even above the limit of getRandomValues", () => {
  const random = createSystemRandom();
  for (const length of [0, 1, 32, 65_536, 65_537, 200_000]) {
    expect(random.bytes(length)).toHaveLength(length);
  }
  expect(random.bytes(200_000).subarray(131_072)).not.toEqual(new Uint8Array(200_000 - 131_072));
});

test("two random values differ", () => {
  const random = createSystemRandom();
  expect(random.bytes(32)).not.toEqual(random.bytes(32));
  expect(random.fraction()).not.toBe(random.fraction());
});

test("fractions are in [0, 1) and evenly distributed", () => {
  const random = createSystemRandom();
  const values = Array.from({ length: 20_000 }, random.fraction);
  expect(values.every((value) => value >= 0 && value < 1)).toBe(true);
  const mean = values.reduce((sum, value) => sum + value, 0) / values.length;
  // 0.5 ± 12 standard errors of 0.29 / √20 000.
  expect(Math.abs(mean - 0.5)).toBeLessThan(0.025);
});

test("fractions share their calls of getRandomValues, and none is repeated", () => {
  const spy = vi.spyOn(crypto, "getRandomValues");
  onTestFinished(() => spy.mockRestore());
  expect(new Set(Array.from({ length: 640 }, createSystemRandom().fraction)).size).toBe(640);
  expect(spy).toHaveBeenCalledTimes(10);
});
