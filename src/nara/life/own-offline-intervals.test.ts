import { expect, test } from "vitest";
import { nsOfMs } from "../base/nanoseconds.ts";
import { createOfflineTracker, maxIntervals } from "./own-offline-intervals.ts";

/**
 * Creates a tracker that starts at time 0. `run` advances the clocks, and polls the tracker every
 * `stepS` seconds.
 */
function startTracker() {
  const machine = { wallMs: 0, monotonicMs: 0, isConnected: true };
  const offlineTracker = createOfflineTracker(
    { nowNs: () => nsOfMs(machine.wallMs), monotonicMs: () => machine.monotonicMs },
    () => machine.isConnected,
  );
  const run = (seconds: number, stepS = 1): void => {
    for (let passedS = 0; passedS < seconds; passedS += stepS) {
      machine.wallMs += stepS * 1000;
      machine.monotonicMs += stepS * 1000;
      offlineTracker.intervals();
    }
  };
  const intervalsS = () =>
    offlineTracker
      .intervals()
      .map(({ fromMs, toMs }) => [fromMs && fromMs / 1000, toMs && toMs / 1000]);
  offlineTracker.intervals();
  return { machine, offlineTracker, run, intervalsS };
}

test("the time before the start is an offline interval, but does not count as recently offline", () => {
  const { offlineTracker, run, intervalsS } = startTracker();
  run(60);
  expect(intervalsS()).toEqual([[undefined, 0]]);
  expect(offlineTracker.connectedForMs()).toBe(60_000);
  expect(offlineTracker.wasOfflineWithin(300_000)).toBe(false);
});

test("a closed plaza connection is an offline interval, which stays open until the reconnect", () => {
  const { machine, offlineTracker, run, intervalsS } = startTracker();
  run(600);
  machine.isConnected = false;
  run(30);
  expect([intervalsS().at(-1), offlineTracker.connectedForMs()]).toEqual([[600, undefined], 0]);
  machine.isConnected = true;
  run(11);
  expect(intervalsS().at(-1)).toEqual([600, 631]);
  expect([11_000, 10_000].map(offlineTracker.wasOfflineWithin)).toEqual([true, false]);
});

test("a suspension is an offline interval, even if the monotonic clock was stopped", () => {
  const { machine, run, intervalsS } = startTracker();
  run(600);
  machine.wallMs += 3_600_000;
  expect(intervalsS().at(-1)).toEqual([600, 4200]);
});

test("a timer that is ten seconds late does not count as a suspension", () => {
  const { run, intervalsS } = startTracker();
  run(110, 11);
  expect(intervalsS()).toHaveLength(1);
});

test("old intervals are merged, so that offline time never counts as connected", () => {
  const { run, intervalsS } = startTracker();
  for (let count = 0; count < maxIntervals + 20; count++) {
    run(400);
    run(100, 100);
  }
  expect(intervalsS().length).toBeLessThanOrEqual(maxIntervals + 1);
  expect(intervalsS()[0]).toEqual([undefined, 10_000]);
  expect(intervalsS().slice(1, 3)).toEqual([
    [10_400, 10_500],
    [10_900, 11_000],
  ]);
});
