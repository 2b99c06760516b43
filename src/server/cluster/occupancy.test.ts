import { expect, test } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createMemoryBus } from "./bus.ts";
import { createOccupancy } from "./occupancy.ts";

function startCluster() {
  const [clock, bus] = [createVirtualClock(), createMemoryBus()];
  return { clock, bus, join: () => createOccupancy(clock, bus) };
}

test("a server counts its own naras immediately, and those of other servers after their report", async () => {
  const { clock, join } = startCluster();
  const [here, there] = [join(), join()];
  const leave = here.add("north");
  here.add("south");
  there.add("north");
  expect(here.count("north")).toBe(1);
  await clock.advance(200);
  expect([here.count("north"), there.count("north"), there.count("south")]).toEqual([2, 2, 1]);
  leave();
  await clock.advance(200);
  expect([there.count("north"), there.count("west")]).toEqual([1, 0]);
});

test("a new server learns the counts promptly, and the counts of a stopped server expire", async () => {
  const { clock, join } = startCluster();
  const old = join();
  const leave = old.add("north");
  old.add("north");
  await clock.advance(61_000);
  const young = join();
  await clock.advance(200);
  expect([young.count("north"), young.gauges().servers, old.gauges().servers]).toEqual([2, 2, 2]);
  await clock.advance(60_000);
  expect(young.count("north")).toBe(2);
  old.stop();
  leave();
  await clock.advance(21_000);
  expect([young.count("north"), young.gauges().servers]).toEqual([0, 1]);
});

test("a burst of changes causes one report", async () => {
  const { clock, bus, join } = startCluster();
  const occupancy = join();
  let reports = 0;
  bus.subscribe("census", () => {
    reports += 1;
    return undefined;
  });
  for (let count = 0; count < 1000; count++) occupancy.add("north");
  await clock.advance(1000);
  expect(reports).toBe(1);
});
