import { expect, test } from "vitest";
import { createNetworkConditions } from "./network-conditions.ts";
import { createSeededRandom } from "./seeded-random.ts";

test("perfect links deliver every message once and immediately", () => {
  const { deliveryDelaysMs } = createNetworkConditions(createSeededRandom(1));
  expect(Array.from({ length: 100 }, () => deliveryDelaysMs("alice", "bob"))).toEqual(
    new Array(100).fill([0]),
  );
});

test("lossy links drop, duplicate and reorder messages at the configured rates", () => {
  const network = createNetworkConditions(createSeededRandom(2));
  network.setQuality({ loss: 0.2, duplicates: 0.1, latencyMs: { least: 20, most: 120 } });
  const delays = Array.from({ length: 10_000 }, () => network.deliveryDelaysMs("alice", "bob"));
  const copies = (count: number) => delays.filter(({ length }) => length === count).length;
  expect(copies(0)).toBeGreaterThan(1800);
  expect(copies(0)).toBeLessThan(2200);
  expect(copies(2)).toBeGreaterThan(700);
  expect(copies(2)).toBeLessThan(900);
  const delaysMs = delays.flat();
  expect(Math.min(...delaysMs)).toBeGreaterThanOrEqual(20);
  expect(Math.max(...delaysMs)).toBeLessThan(120);
  expect(delaysMs.some((delayMs, index) => delayMs > (delaysMs[index + 1] ?? delayMs))).toBe(true);
});

test("no message crosses a partition until it is healed", () => {
  const network = createNetworkConditions(createSeededRandom(3));
  network.split([["alice", "bob"], ["carol"]]);
  const passes = () => [
    network.deliveryDelaysMs("alice", "bob").length,
    network.deliveryDelaysMs("alice", "carol").length,
    network.deliveryDelaysMs("carol", "bob").length,
    network.deliveryDelaysMs("alice", "dora").length,
    network.deliveryDelaysMs("dora", "emil").length,
  ];
  expect(passes()).toEqual([1, 0, 0, 0, 1]);
  network.heal();
  expect(passes()).toEqual([1, 1, 1, 1, 1]);
});
