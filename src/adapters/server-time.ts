/**
 * Corrects the device's clock with the server's time, because many devices have a wrong clock, and
 * naras reject messages with a skewed timestamp.
 *
 * The offset is estimated from one request and half its round-trip time (Cristian's algorithm).
 * Until the server has responded, the offset is zero.
 */
import { createListeners } from "../nara/base/listeners.ts";
import type { Cancel, Clock } from "../nara/base/ports.ts";
import type { TimeSource } from "./clock.ts";

/** The device's time, corrected by the server's clock. */
export interface ServerTime extends TimeSource {
  /** Returns the correction that is added to the device's time. */
  offsetMs(): number;
  /**
   * Measures the offset, and retries until the server responds. From then on, it also runs
   * automatically when the device's clock jumps. Resolves after the first attempt, and never rejects.
   */
  check(): Promise<void>;
  /** Ends all requests and timers until the next call of `check`. The offset remains. */
  stop(): void;
  /** Resolves after the server's first response. */
  readonly known: Promise<void>;
  /** Adds a listener that is called when the offset changes. */
  onChange(listener: (change: { readonly isFirstResponse: boolean }) => void): Cancel;
}

export interface ServerTimeDeps extends Pick<Clock, "after"> {
  readonly device: TimeSource;
  /**
   * Resolves to the server's time in Unix milliseconds, or to undefined if the request fails. Never
   * rejects.
   */
  fetchServerTime(signal: AbortSignal): Promise<number | undefined>;
}

/**
 * A smaller skew is not corrected: it is harmless, and the server's time has a resolution of only
 * one second.
 */
const toleranceMs = 3000;
const retryDelayMs = 5000;

export function createServerTime({ device, fetchServerTime, after }: ServerTimeDeps): ServerTime {
  const changes = createListeners<{ readonly isFirstResponse: boolean }>();
  /**
   * Returns the wall-clock time of the monotonic clock's origin. The value is constant, unless the
   * system time is changed or the monotonic clock pauses during sleep, as it does in some browsers.
   */
  const originMs = (): number => device.wallMs() - device.monotonicMs();
  let checkedOriginMs = originMs();
  let offsetMs = 0;
  let responses = 0;
  /** The latest request. Undefined before the first check, and after `stop`. */
  let request: AbortController | undefined;
  let cancelRetry: Cancel = () => {};
  let markKnown = (): void => {};
  const known = new Promise<void>((resolve) => {
    markKnown = resolve;
  });
  const hasJumped = (): boolean => Math.abs(originMs() - checkedOriginMs) > toleranceMs;

  const stop = (): void => {
    cancelRetry();
    request?.abort();
    request = undefined;
  };

  const check = async (): Promise<void> => {
    stop();
    checkedOriginMs = originMs();
    request = new AbortController();
    const { signal } = request;
    const sentAtMs = device.monotonicMs();
    const serverMs = await fetchServerTime(signal);
    if (signal.aborted) return;
    if (hasJumped()) return check();
    if (serverMs === undefined) {
      cancelRetry = after(retryDelayMs, () => void check());
      return;
    }
    responses += 1;
    markKnown();
    const oneWayMs = (device.monotonicMs() - sentAtMs) / 2;
    const measuredMs = Math.round(serverMs + oneWayMs - device.wallMs());
    const isWithinTolerance = (ms: number): boolean =>
      Math.abs(measuredMs - ms) < toleranceMs + oneWayMs;
    if (isWithinTolerance(offsetMs)) return;
    offsetMs = isWithinTolerance(0) ? 0 : measuredMs;
    changes.notify({ isFirstResponse: responses === 1 });
  };

  return {
    wallMs() {
      if (request !== undefined && hasJumped()) void check();
      return device.wallMs() + offsetMs;
    },
    monotonicMs: device.monotonicMs,
    offsetMs: () => offsetMs,
    check,
    stop,
    known,
    onChange: changes.add,
  };
}

/** A nara, as far as it reports changes of its connection to the plaza. */
export interface PlazaWatchable {
  readonly runtime: { onPlazaChange(listener: (plaza: { state: string }) => void): Cancel };
}

/**
 * Checks the time whenever a nara connects to the plaza. A handshake with a skewed clock fails, so
 * the tunnel retries as soon as the clock is corrected.
 */
export function followServerTime(
  time: ServerTime,
  nara: PlazaWatchable,
  tunnel: { reconnectNow(): void },
): Cancel {
  const stopReconnecting = time.onChange(tunnel.reconnectNow);
  const stopChecking = nara.runtime.onPlazaChange(({ state }) => {
    if (state === "open") void time.check();
  });
  return () => {
    stopReconnecting();
    stopChecking();
  };
}

/**
 * Returns the time of a `Date` header in Unix milliseconds. The header is truncated to whole
 * seconds, so 500 ms are added as the best estimate.
 */
export function parseDateHeader(header: string | null): number | undefined {
  const dateMs = Date.parse(header ?? "");
  return Number.isNaN(dateMs) ? undefined : dateMs + 500;
}
