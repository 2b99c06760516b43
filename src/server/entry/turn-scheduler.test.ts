import { setImmediate as nextTurn } from "node:timers/promises";
import { expect, test } from "vitest";
import { createTurnScheduler } from "./turn-scheduler.ts";

/** After a turn of 50 ms, one connection is accepted in each turn of 1 ms. Returns how many came first. */
async function acceptedBeforeNextTurn(waitingConnections: number): Promise<number> {
  let nowMs = 0;
  let hasBegun = false;
  const scheduler = createTurnScheduler(() => nowMs);
  scheduler.schedule(() => (hasBegun = true));
  nowMs += 50;
  let accepted = 0;
  while (!hasBegun) {
    if (accepted < waitingConnections) {
      scheduler.noteConnection();
      accepted += 1;
      nowMs += 1;
    }
    await nextTurn();
  }
  return accepted;
}

test("waiting connections are accepted between two long turns", async () => {
  expect(await acceptedBeforeNextTurn(0)).toBe(0);
  expect(await acceptedBeforeNextTurn(20)).toBe(20);
});

test("new connections delay the next turn only for as long as the last one took", async () => {
  expect(await acceptedBeforeNextTurn(10_000)).toBe(52);
});
