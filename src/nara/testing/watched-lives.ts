/** Lives with a ledger and a clock of their own, for tests that need no whole nara. */
import { nsOfMs } from "../base/nanoseconds.ts";
import { createLedger } from "../ledger/ledger.ts";
import { provenOnlineMs } from "../life/fold.ts";
import { createListening } from "../life/listening.ts";
import { createLives } from "../life/lives.ts";

const updatePeriodMs = 5000;

/** The observer is called "me", has no guides by default, and listens from `startMs` on. */
export function createWatchedLives(
  startMs: number,
  {
    patienceMs = provenOnlineMs,
    ledger = createLedger({ capacity: 1000 }),
    hasGuides = false,
  } = {},
) {
  let nowMs = startMs;
  const clock = { nowNs: () => nsOfMs(nowMs), monotonicMs: () => nowMs };
  const listening = createListening(clock, () => true);
  const lives = createLives({
    me: "me",
    clock,
    ledger,
    listening,
    tierOf: () => "trusted",
    reconstructsLives: () => !hasGuides,
    canAskOthers: () => true,
    patienceMsFor: () => patienceMs,
  });
  listening.gaps();
  return {
    lives,
    ledger,
    /** Lets the time pass, and updates the lives as presence does. @param untilMs Unix ms */
    passUntil(untilMs: number): void {
      while (nowMs < untilMs) {
        nowMs = Math.min(untilMs, nowMs + updatePeriodMs);
        listening.gaps();
        lives.update();
      }
    },
  };
}
