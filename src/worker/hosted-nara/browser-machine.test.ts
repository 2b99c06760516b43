import { expect, test } from "vitest";
import { createBrowserMachine, createLoadMeter } from "./browser-machine.ts";

test("a constant event loop lag of 500 ms is a load of 0.5, and a system sleep is ignored", () => {
  const meter = createLoadMeter();
  expect(meter.load()).toBeUndefined();
  meter.record(0);
  expect(meter.load()).toBe(0);
  for (let tick = 0; tick < 60; tick++) meter.record(500);
  expect(meter.load()).toBeGreaterThan(0.49);
  expect(meter.load()).toBeLessThanOrEqual(0.5);
  const before = meter.load();
  meter.record(8 * 3_600_000);
  expect(meter.load()).toBe(before);
});

test("heap statistics are reported only if the browser provides them", () => {
  const ticks: (() => void)[] = [];
  const scope = {
    navigator: { userAgent: "Mozilla/5.0 (Linux; Android 14) Mobile" },
    setInterval: (task: () => void) => ticks.push(task),
  };
  let nowMs = 0;
  const withoutMemory = createBrowserMachine({ ...scope, performance: { now: () => nowMs } });
  expect(withoutMemory.metrics()).toEqual({});
  expect(withoutMemory.badges).toMatchObject({ browser: true, phone: true });
  expect(withoutMemory.badges.hostname).toBeUndefined();
  nowMs = 5250;
  ticks[0]?.();
  expect(withoutMemory.load()).toBe(0.25);

  const memory = { usedJSHeapSize: 3 << 20, totalJSHeapSize: 5 << 20 };
  const withMemory = createBrowserMachine({
    ...scope,
    performance: { now: () => 0, memory } as never,
  });
  expect(withMemory.metrics()).toEqual({ memAllocMb: 3, memHeapMb: 3, memSysMb: 5 });
});
