import { expect, test } from "vitest";
import { createSeededRandom } from "../../../simulation/seeded-random.ts";
import { maxCoordinateMs } from "../../base/limits.ts";
import { distanceMs } from "../../identity/barrio.ts";
import { averageRtt } from "../../neighbours/life-record.ts";
import {
  chooseNextPing,
  clampToMap,
  initialCoordinate,
  type PingTarget,
  updateCoordinate,
} from "./coordinates.ts";

const random = createSeededRandom("map");
const half = { fraction: () => 0.5 };
const target = (name: string, triedAtS?: number, error?: number): PingTarget => ({
  name,
  triedAtS,
  error,
});

test("the coordinates of four naras on a 10 ms square converge to within 4 ms", () => {
  const corners = [0, 1, 2, 3].map((n) => ({ x: (n % 2) * 10, y: Math.floor(n / 2) * 10 }));
  const coordinates = corners.map(() => initialCoordinate(random));
  const actualRttMs = (a: number, b: number) =>
    Math.hypot(
      (corners[a]?.x ?? 0) - (corners[b]?.x ?? 0),
      (corners[a]?.y ?? 0) - (corners[b]?.y ?? 0),
    );
  const pairs = corners.flatMap((_, a) => corners.map((_, b) => [a, b] as const));
  const others = pairs.filter(([a, b]) => a !== b);
  for (let round = 0; round < 200; round++) {
    for (const [a, b] of others)
      coordinates[a] = updateCoordinate(
        coordinates[a]!,
        coordinates[b]!,
        actualRttMs(a, b),
        random,
      );
  }
  for (const [a, b] of others) {
    expect(
      Math.abs((distanceMs(coordinates[a], coordinates[b]) ?? 0) - actualRttMs(a, b)),
    ).toBeLessThan(4);
  }
});

test("two naras at the same coordinate move apart in a random direction", () => {
  const spot = { x: 1, y: 1, height: 1, error: 1 };
  const moved = updateCoordinate(spot, spot, 10, half);
  expect(moved.x).toBeLessThan(1);
  expect(moved.y).toBeCloseTo(1, 12);
});

test("coordinates stay within their limits", () => {
  const far = clampToMap({ x: 1e9, y: -1e9, height: 1e9, error: 1 });
  const max = maxCoordinateMs;
  expect(far).toEqual({ x: max, y: -max, height: max, error: 1 });
});

test("a new round-trip time has a weight of 0.3 in the moving average", () => {
  expect(averageRtt(0, 40)).toBe(40);
  expect(averageRtt(40, 20)).toBeCloseTo(34, 12);
});

test("ping priority favours naras that were never pinged, then the least recently pinged, with a bonus for a high error", () => {
  expect(chooseNextPing([], 5000, half)).toBeUndefined();
  expect(chooseNextPing([target("bob", 4900), target("carol")], 5000, half)).toBe("carol");
  expect(chooseNextPing([target("bob", 4900), target("carol", 4950)], 5000, half)).toBe("bob");
  expect(chooseNextPing([target("bob", 4900), target("carol", 4950, 2)], 5000, half)).toBe("carol");
  expect(chooseNextPing([target("bob", 4900), target("carol", 4950, 0.5)], 5000, half)).toBe("bob");
});

test("a failed ping counts as an attempt", () => {
  expect(chooseNextPing([target("silent", 4990), target("bob", 4900)], 5000, half)).toBe("bob");
});
