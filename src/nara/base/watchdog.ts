/**
 * Detects a stalled connection, which neither delivers anything nor closes. Every socket, event
 * stream and download of a client has a watchdog, and starts afresh when it fires.
 *
 * | state | entered when | when its timer fires |
 * |---|---|---|
 * | idle | something arrives | probes the peer, and expects a response |
 * | due | a response is expected | reports the stall |
 * | overdue | that timer was late, so this process was suspended and may have unread input | reports the stall |
 *
 * Only silence counts, so a slow transfer is never interrupted.
 */
import type { Cancel, Clock } from "./ports.ts";

export interface StallLimits {
  /** The silence after which the peer is probed. */
  readonly idleMs: number;
  /** The time in which an expected response must begin to arrive. */
  readonly timeoutMs: number;
}

/** Their sum leaves five seconds to reconnect, so that a stall lasts half a minute at most. */
export const stallLimits: StallLimits = { idleMs: 15_000, timeoutMs: 10_000 };

/** The silence after which a peer that owes a response is probed. */
const suspiciousMs = 5000;
const maxLatenessMs = 1000;

export interface Watchdog {
  /** Call it whenever something arrives. */
  feed(): void;
  /** Starts the timeout, unless a response is already expected. */
  expect(): void;
  /** Probes sooner, unless something arrives. Call it while a response may legitimately be slow. */
  suspect(): void;
  stop(): void;
}

export interface WatchdogDeps {
  readonly clock: Pick<Clock, "after" | "monotonicMs">;
  /** Asks the peer for a response. Omit it if the peer sends heartbeats of its own. */
  readonly probe?: () => void;
  /** Called at most once. The watchdog has stopped by then. */
  onStalled(): void;
  /** Returns the current limits. By default, {@link stallLimits}. */
  readonly limits?: (() => StallLimits) | undefined;
}

/** Creates a watchdog in the state `idle`. */
export function createWatchdog(deps: WatchdogDeps): Watchdog {
  const { clock, limits = () => stallLimits } = deps;
  let state: "idle" | "due" | "overdue" | "stopped" = "idle";
  let probeAtMs = clock.monotonicMs() + limits().idleMs;
  let firesAtMs = 0;
  let cancelTimer: Cancel | undefined;

  const enter = (next: typeof state, delayMs: number): void => {
    cancelTimer?.();
    state = next;
    firesAtMs = clock.monotonicMs() + delayMs;
    cancelTimer = clock.after(delayMs, () => check(clock.monotonicMs() - firesAtMs));
  };

  const stop = (): void => {
    cancelTimer?.();
    state = "stopped";
  };

  const check = (latenessMs: number): void => {
    const { timeoutMs } = limits();
    const restMs = probeAtMs - clock.monotonicMs();
    if (state === "idle" && restMs > 0) enter("idle", restMs);
    else if (state === "idle") {
      enter("due", timeoutMs);
      deps.probe?.();
    } else if (state === "due" && latenessMs > maxLatenessMs) enter("overdue", timeoutMs);
    else {
      stop();
      deps.onStalled();
    }
  };

  enter("idle", limits().idleMs);
  return {
    feed() {
      probeAtMs = clock.monotonicMs() + limits().idleMs;
      if (state !== "stopped") state = "idle";
    },
    expect() {
      if (state === "idle") enter("due", limits().timeoutMs);
    },
    suspect() {
      const soonMs = clock.monotonicMs() + suspiciousMs;
      probeAtMs = Math.min(probeAtMs, soonMs);
      if (state === "idle" && soonMs < firesAtMs) enter("idle", suspiciousMs);
    },
    stop,
  };
}
