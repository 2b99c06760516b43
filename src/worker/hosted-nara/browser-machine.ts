/**
 * Provides the information that a nara publishes about its machine, as far as a browser can
 * determine it: the load (estimated from event loop lag), the JavaScript heap size, and whether the
 * device is a phone.
 */
import { type HostInfo, type HostMetrics, noBadges } from "../../nara/identity/host.ts";

/** The subset of a worker's global scope that this module uses. */
export interface BrowserScope {
  readonly navigator: { readonly userAgent?: string };
  readonly performance: PerformanceWithMemory & { now(): number };
  setInterval(task: () => void, ms: number): unknown;
}

/** The non-standard `performance.memory`, which only Chromium provides. Sizes are in bytes. */
interface PerformanceWithMemory {
  readonly memory?: { readonly usedJSHeapSize?: number; readonly totalJSHeapSize?: number };
}

/**
 * The sampling interval, equal to that of Linux's load average. Sampling more often would drain the
 * battery.
 */
const tickMs = 5000;
/** The event loop lag that counts as full load. */
const fullLoadMs = 1000;
/** A longer lag means that the machine was asleep, not busy, so the sample is ignored. */
const suspendedMs = 5000;
/**
 * The averaging window. The reference implementation reports the one-minute load average
 * (docs/reference/protocol/identity.md §8).
 */
const windowMs = 60_000;
const mib = 1024 * 1024;

export function createBrowserMachine(scope: BrowserScope): HostInfo {
  const { performance, navigator } = scope;
  const meter = createLoadMeter();
  let tickedMs = performance.now();
  scope.setInterval(() => {
    const nowMs = performance.now();
    meter.record(nowMs - tickedMs - tickMs);
    tickedMs = nowMs;
  }, tickMs);

  return {
    load: meter.load,
    metrics: () => heapOf(performance),
    badges: {
      ...noBadges,
      browser: true,
      phone: /Mobi|Android|iPhone|iPad/.test(navigator.userAgent ?? ""),
    },
    minuteOfDay() {
      const now = new Date();
      return now.getHours() * 60 + now.getMinutes();
    },
  };
}

/** Estimates the load as an exponentially weighted moving average of event loop lag. */
export function createLoadMeter() {
  let load: number | undefined;
  const weight = 1 - Math.exp(-tickMs / windowMs);
  return {
    /**
     * Records a sample.
     * @param lateMs how much later than scheduled the timer fired
     */
    record(lateMs: number): void {
      if (lateMs > suspendedMs) return;
      const busy = Math.min(1, Math.max(0, lateMs / fullLoadMs));
      load = load === undefined ? busy : load + weight * (busy - load);
    },
    /** Returns the load from 0 to 1, or undefined before the first sample. */
    load: () => load,
  };
}

function heapOf(performance: PerformanceWithMemory): HostMetrics {
  const { usedJSHeapSize: used, totalJSHeapSize: total } = performance.memory ?? {};
  return {
    ...(used !== undefined && { memAllocMb: used / mib, memHeapMb: used / mib }),
    ...(total !== undefined && { memSysMb: total / mib }),
  };
}
