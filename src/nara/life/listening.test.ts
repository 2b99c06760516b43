import { expect, test } from "vitest";
import { nsOfMs } from "../base/nanoseconds.ts";
import { createListening } from "./listening.ts";

/** A nara that starts at the time 0, and looks at its clock each second. */
function startListening() {
  const machine = { wallMs: 0, monotonicMs: 0, isConnected: true };
  const listening = createListening(
    { nowNs: () => nsOfMs(machine.wallMs), monotonicMs: () => machine.monotonicMs },
    () => machine.isConnected,
  );
  const run = (seconds: number, stepS = 1): void => {
    for (let passedS = 0; passedS < seconds; passedS += stepS) {
      machine.wallMs += stepS * 1000;
      machine.monotonicMs += stepS * 1000;
      listening.gaps();
    }
  };
  const gapsS = () => listening.gaps().map(({ fromMs, toMs }) => [fromMs / 1000, toMs / 1000]);
  listening.gaps();
  return { machine, listening, run, gapsS };
}

test("the time before the start is a gap, but no recent one", () => {
  const { listening, run, gapsS } = startListening();
  run(60);
  expect(gapsS()).toEqual([[-Infinity, 0]]);
  expect(listening.listenedForMs()).toBe(60_000);
  expect(listening.hadGapWithin(300_000)).toBe(false);
});

test("a closed plaza is a gap, which has no end until it opens", () => {
  const { machine, listening, run, gapsS } = startListening();
  run(600);
  machine.isConnected = false;
  run(30);
  expect([gapsS().at(-1), listening.listenedForMs()]).toEqual([[600, Infinity], 0]);
  machine.isConnected = true;
  run(11);
  expect(gapsS().at(-1)).toEqual([600, 631]);
  expect([11_000, 10_000].map(listening.hadGapWithin)).toEqual([true, false]);
});

test("a sleep is a gap, even if the monotonic clock was stopped", () => {
  const { machine, run, gapsS } = startListening();
  run(600);
  machine.wallMs += 3_600_000;
  expect(gapsS().at(-1)).toEqual([600, 4200]);
});

test("a timer that is ten seconds late is no sleep", () => {
  const { run, gapsS } = startListening();
  run(110, 11);
  expect(gapsS()).toHaveLength(1);
});

test("of many gaps, the old ones are joined, so that no time counts as listened that was not", () => {
  const { run, gapsS } = startListening();
  for (let count = 0; count < 30; count++) {
    run(400);
    run(100, 100);
  }
  expect(gapsS().length).toBeLessThanOrEqual(11);
  expect(gapsS()[0]).toEqual([-Infinity, 10_000]);
  expect(gapsS().slice(1, 3)).toEqual([
    [10_400, 10_500],
    [10_900, 11_000],
  ]);
});
