import { expect, test } from "vitest";
import { createSeededRandom } from "../../../simulation/seeded-random.ts";
import { rankByReliability } from "./confidant-selection.ts";

test("the most reliable nara comes first, then the better half in random order, then the others", () => {
  const candidates = Array.from({ length: 10 }, (_, index) => ({
    name: `nara-${index}`,
    id: `id-${index}`,
    onlineMinutes: index + 1,
  }));
  const orders = [1, 2, 3, 4].map((seed) => {
    const random = createSeededRandom(seed);
    const withTieBreakers = candidates.map((candidate) => ({
      ...candidate,
      tieBreaker: random.fraction(),
    }));
    return rankByReliability(withTieBreakers).map(({ name }) => name);
  });
  for (const order of orders) {
    expect(order[0]).toBe("nara-9");
    expect(order.slice(0, 5).toSorted()).toEqual([
      "nara-5",
      "nara-6",
      "nara-7",
      "nara-8",
      "nara-9",
    ]);
    expect(order.slice(5)).toEqual(["nara-4", "nara-3", "nara-2", "nara-1", "nara-0"]);
  }
  expect(new Set(orders.map((order) => order.join())).size).toBeGreaterThan(1);
});
