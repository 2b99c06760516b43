/**
 * A standalone tracker of lives (the online state, start, restarts and uptime of other naras) with
 * its own ledger and clock, for tests that do not need a whole nara.
 */
import { nsOfMs } from "../base/nanoseconds.ts";
import { createLedger } from "../ledger/ledger.ts";
import { livenessTtlMs } from "../life/evidence.ts";
import { createLives } from "../life/lives.ts";
import { createOfflineTracker } from "../life/own-offline-intervals.ts";

const updatePeriodMs = 5000;

/**
 * Creates the tracker for an observer named "me", which is connected from `startMs` on. By default,
 * the observer has no bootstrap peers (trusted residents of its server).
 */
export function createWatchedLives(
  startMs: number,
  {
    silenceTimeoutMs = livenessTtlMs,
    ledger = createLedger({ capacity: 1000 }),
    hasBootstrapPeers = false,
  } = {},
) {
  let nowMs = startMs;
  const clock = { nowNs: () => nsOfMs(nowMs), monotonicMs: () => nowMs };
  const offlineTracker = createOfflineTracker(clock, () => true);
  const lives = createLives({
    me: "me",
    clock,
    ledger,
    offlineTracker,
    tierOf: () => "trusted",
    reconstructsLives: () => !hasBootstrapPeers,
    canFetchReports: () => true,
    timeoutMsFor: () => silenceTimeoutMs,
  });
  offlineTracker.intervals();
  return {
    lives,
    ledger,
    /**
     * Advances the clock to `untilMs` (Unix milliseconds), updating the lives periodically as the
     * presence service does.
     */
    passUntil(untilMs: number): void {
      while (nowMs < untilMs) {
        nowMs = Math.min(untilMs, nowMs + updatePeriodMs);
        offlineTracker.intervals();
        lives.update();
      }
    },
  };
}
