import { expect, test } from "vitest";
import { memoryProfile } from "../../nara/identity/host.ts";
import { cooldownMs, createHeapGuard, heapLimitBytes } from "./heap-guard.ts";

function guardResident(count: number) {
  const state = { count, limits: [] as number[], villages: [] as number[], warnings: 0, nowMs: 0 };
  const resident = {
    runtime: { ledger: { count: () => state.count } },
    setMemory({ maxEvents }: { readonly maxEvents: number }) {
      state.limits.push(maxEvents);
      state.count = Math.min(state.count, maxEvents);
    },
  };
  const guard = createHeapGuard({
    clock: { monotonicMs: () => state.nowMs },
    log: () => void state.warnings++,
    memory: memoryProfile("short"),
    residents: () => [resident],
    villages: {
      gauges: () => ({
        villages_open: 0,
        plaza_clients: 0,
        villages_hosted: state.villages.at(-1) ?? 40,
      }),
      hostAtMost: (count) => void state.villages.push(count),
    },
  });
  const collectLater = (...usedShares: readonly number[]): void => {
    for (const usedShare of usedShares) {
      state.nowMs += cooldownMs;
      guard(usedShare);
    }
  };
  return { state, guard, collectLater };
}

test("the event limit is halved each time the heap is nearly full, down to a thousand", () => {
  const { state, collectLater } = guardResident(6000);
  collectLater(0.1, 0.6, 0.8, 0.8, 0.8);
  expect(state.limits).toEqual([3000, 1500, 1000]);
  expect(state.villages).toEqual([]);
  expect(state.warnings).toBe(3);
});

test("at the minimum event limit, fewer villages are hosted until memory is available again", () => {
  const { state, collectLater } = guardResident(1500);
  collectLater(0.8, 0.8, 0.8, 0.6, 0.2);
  expect(state.villages).toEqual([30, 22, 28]);
});

test("the guard waits for a cooldown after each change", () => {
  const { state, guard } = guardResident(20_000);
  guard(0.9);
  guard(0.9);
  expect(state.limits).toEqual([10_000]);
});

test("the event limit recovers when memory is available, up to the configured value", () => {
  const { state, collectLater } = guardResident(12_000);
  collectLater(0.8, 0.6, 0.2, 0.2, 0.2);
  expect(state.limits).toEqual([6000, 12_000, 20_000]);
});

test("the last --max-old-space-size option wins", () => {
  const options = ["--max-old-space-size=100", "--inspect", "--max_old_space_size=512"];
  expect(heapLimitBytes(options)).toBe(512 * 1024 * 1024);
  expect(heapLimitBytes([])).toBeGreaterThan(0);
});
