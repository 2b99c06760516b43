import { expect, test } from "vitest";
import { createBrowserMachine, createLoadMeter } from "./browser-machine.ts";

test("a loop that is always half a second late is half busy, and a suspended machine does not count", () => {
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

test("the memory is reported only if the browser knows it", () => {
  const ticks: (() => void)[] = [];
  const scope = {
    navigator: { userAgent: "Mozilla/5.0 (Linux; Android 14) Mobile" },
    setInterval: (task: () => void) => ticks.push(task),
  };
  let nowMs = 0;
  const silent = createBrowserMachine({ ...scope, performance: { now: () => nowMs } });
  expect(silent.figures()).toEqual({});
  expect(silent.badges).toMatchObject({ browser: true, phone: true, hostname: "" });
  nowMs = 5250;
  ticks[0]?.();
  expect(silent.load()).toBe(0.25);

  const memory = { usedJSHeapSize: 3 << 20, totalJSHeapSize: 5 << 20 };
  const telling = createBrowserMachine({
    ...scope,
    performance: { now: () => 0, memory } as never,
  });
  expect(telling.figures()).toEqual({ memAllocMb: 3, memHeapMb: 3, memSysMb: 5 });
});
