/**
 * Describes the machine to the nara, as far as a browser knows it: the load, which follows from late
 * timers, the memory of the JavaScript engine, and whether it is a phone.
 */
import { type HostFigures, type HostInfo, noBadges } from "../../nara/identity/host.ts";

/** The used part of the global scope of a worker. */
export interface BrowserScope {
  readonly navigator: { readonly userAgent?: string };
  readonly performance: PerformanceWithMemory & { now(): number };
  setInterval(task: () => void, ms: number): unknown;
}

/** Only Chromium has `performance.memory`. Bytes. */
interface PerformanceWithMemory {
  readonly memory?: { readonly usedJSHeapSize?: number; readonly totalJSHeapSize?: number };
}

/** Linux also samples its load every 5 s. Each tick wakes the worker, which costs battery. */
const tickMs = 5000;
/** A tick that is this late counts as full load. */
const fullLoadMs = 1000;
/** If a tick is later than this, the machine was suspended, not busy. */
const suspendedMs = 5000;
/** The reference reports the load average of one minute (docs/reference/protocol/identity.md §8). */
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
    figures: () => heapOf(performance),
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

/** Averages over a minute for how much of the time the event loop was busy. */
export function createLoadMeter() {
  let load: number | undefined;
  const weight = 1 - Math.exp(-tickMs / windowMs);
  return {
    /** @param lateMs the delay of a tick */
    record(lateMs: number): void {
      if (lateMs > suspendedMs) return;
      const busy = Math.min(1, Math.max(0, lateMs / fullLoadMs));
      load = load === undefined ? busy : load + weight * (busy - load);
    },
    /** From 0 to 1; undefined before the first tick. */
    load: () => load,
  };
}

function heapOf(performance: PerformanceWithMemory): HostFigures {
  const { usedJSHeapSize: used, totalJSHeapSize: total } = performance.memory ?? {};
  return {
    ...(used !== undefined && { memAllocMb: used / mib, memHeapMb: used / mib }),
    ...(total !== undefined && { memSysMb: total / mib }),
  };
}
