/** Reports how fast received events are decoded, verified and merged, in Node and in Chromium. */
import { printMeasurement } from "../support/report.ts";
import type { VerifyMergeRates } from "./verify-merge-rates.ts";

/** Decoding, hashing and merging may add 15 % to the time of verification. */
const minShareOfRaw = 0.85;
/**
 * Maximum event loop delay, relative to parsing a page at once. A browser tab may have to wait this
 * long for its nara's worker.
 */
const maxLoopDelayRatio = 3.8;

export function reportVerifyMerge(where: string, rates: VerifyMergeRates): void {
  printMeasurement({
    name: `${rates.events} events from JSON verified and merged, ${where}`,
    value: rates.mergedPerS,
    unit: "/s",
    baseline: rates.rawPerS,
    ratio: rates.mergedToRaw,
    budget: { minRatio: minShareOfRaw },
  });
  printMeasurement({
    name: `maximum event loop delay, ${where}`,
    value: rates.loopDelayMs,
    unit: "ms",
    baseline: rates.parsePageMs,
    budget: { maxRatio: maxLoopDelayRatio },
  });
}
