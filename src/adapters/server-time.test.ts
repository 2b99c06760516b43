import { expect, test } from "vitest";
import { createVirtualClock } from "../simulation/virtual-clock.ts";
import { createServerTime } from "./server-time.ts";

function openDevice(aheadMs: number) {
  const clock = createVirtualClock();
  const trueMs = (): number => 1e12 + clock.monotonicMs();
  const world = { aheadMs, isOnline: true, requests: 0 };
  const time = createServerTime({
    after: clock.after,
    device: { wallMs: () => trueMs() + world.aheadMs, monotonicMs: clock.monotonicMs },
    fetchServerTime: async () => {
      world.requests += 1;
      return world.isOnline ? trueMs() : undefined;
    },
  });
  const changes: boolean[] = [];
  time.onChange(({ isFirstResponse }) => changes.push(isFirstResponse));
  return { clock, time, world, changes, errorMs: () => time.wallMs() - trueMs() };
}

test("a small clock skew is not corrected", async () => {
  const { time, errorMs, changes } = openDevice(2000);
  await time.check();
  expect([errorMs(), changes]).toEqual([2000, []]);
});

test("the time is corrected once the server responds, and again after each clock jump", async () => {
  const { clock, time, world, errorMs, changes } = openDevice(180_000);
  world.isOnline = false;
  await time.check();
  expect(errorMs()).toBe(180_000);
  world.isOnline = true;
  await clock.advance(15_000);
  expect(errorMs()).toBe(0);
  for (const aheadMs of [-1e11, 0]) {
    world.aheadMs = aheadMs;
    time.wallMs();
    await clock.advance(1);
    expect(errorMs()).toBe(0);
  }
  expect(changes).toEqual([true, false, false]);
});

test("no request is sent before the first check or after stop, even if the clock jumps", async () => {
  const { clock, time, world } = openDevice(0);
  const jump = async (): Promise<void> => {
    world.aheadMs += 60_000;
    time.wallMs();
    await clock.advance(60_000);
  };
  world.isOnline = false;
  await jump();
  await time.check();
  time.stop();
  await jump();
  expect(world.requests).toBe(1);
});
