import { expect, test } from "vitest";
import { createTimers } from "../../runtime/timers.ts";
import { createVirtualClock } from "../../testing/virtual-clock.ts";
import { createConfidantChecks } from "./confidant-checks.ts";

/** The seconds at which a nara checks its confidants in its first minutes. */
async function checksOf({ confidants = 0, minutes = 1, isDistributing = false }) {
  const clock = createVirtualClock();
  const startMs = clock.monotonicMs();
  const checkedAtS: number[] = [];
  const checks = createConfidantChecks(createTimers(clock, expect.unreachable), {
    confidants: () => Array(confidants).fill({ name: "bob", id: "bob-id", keptAtMs: 0 }),
    distribute: async () => void checkedAtS.push((clock.monotonicMs() - startMs) / 1000),
    isDistributing: () => isDistributing,
  });
  checks.start();
  await clock.pass({ minutes });
  return checkedAtS;
}

test.for([0, 3])("a nara with %i confidants checks every 15 s", async (confidants) => {
  expect(await checksOf({ confidants })).toEqual([15, 30, 45, 60]);
});

test("the pause grows to four minutes while a nara finds no third confidant", async () => {
  expect(await checksOf({ confidants: 2, minutes: 12 })).toEqual([15, 45, 105, 225, 465, 705]);
});

test("no check starts while the nara still waits for answers", async () => {
  expect(await checksOf({ isDistributing: true })).toEqual([]);
});
