import { expect, test, vi } from "vitest";
import { createVirtualClock } from "../../simulation/virtual-clock.ts";
import { createWatchdog } from "./watchdog.ts";

function start() {
  const [clock, probe, onStalled] = [createVirtualClock(), vi.fn(), vi.fn()];
  return { clock, probe, onStalled, watchdog: createWatchdog({ clock, probe, onStalled }) };
}

test("a silent peer is probed once, and then reported once", async () => {
  const { clock, probe, onStalled } = start();
  await clock.advance(24_999);
  expect([probe.mock.calls.length, onStalled.mock.calls.length]).toEqual([1, 0]);
  await clock.pass({ minutes: 5 });
  expect([probe.mock.calls.length, onStalled.mock.calls.length]).toEqual([1, 1]);
});

test("a slow transfer is not interrupted, but the next step has its own timeout", async () => {
  const { clock, probe, onStalled, watchdog } = start();
  for (let step = 0; step < 20; step++) {
    watchdog.feed();
    watchdog.expect();
    await clock.advance(9000);
  }
  expect(onStalled).not.toHaveBeenCalled();
  await clock.advance(1000);
  expect(onStalled).toHaveBeenCalledOnce();
  expect(probe).not.toHaveBeenCalled();
});

test("unanswered requests bring the probe forward, however many follow", async () => {
  const { clock, onStalled, watchdog } = start();
  for (let second = 0; second < 15; second++) {
    watchdog.suspect();
    await clock.advance(1000);
  }
  expect(onStalled).toHaveBeenCalledOnce();
});

test("a process that was suspended gets time to read what has arrived", async () => {
  const { clock, onStalled, watchdog } = start();
  watchdog.expect();
  await clock.sleep({ minutes: 1 });
  expect(onStalled).not.toHaveBeenCalled();
  await clock.advance(10_000);
  expect(onStalled).toHaveBeenCalledOnce();
});
