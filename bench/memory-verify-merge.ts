/** Reports how fast events of others are decoded, verified and merged, in Node and in Chromium. */
import { printMeasurement } from "./report.ts";
import type { VerifyMergeRates } from "./verify-merge-rates.ts";

/** Decoding, hashing and merging may add 15 % to the time of verification. */
const minShareOfRaw = 0.85;
/** A page must not wait longer than this for its nara. */
const maxPauseMs = 50;

export function reportVerifyMerge(where: string, rates: VerifyMergeRates): void {
  printMeasurement({
    name: `${rates.events} events from JSON verified and merged, ${where}`,
    figure: rates.mergedPerS,
    unit: "/s",
    baseline: rates.rawPerS,
    ratio: rates.mergedToRaw,
    budget: "≥ 85 % of raw WebCrypto",
    isWithinBudget: rates.mergedToRaw >= minShareOfRaw,
  });
  printMeasurement({
    name: `longest pause for other tasks, ${where}`,
    figure: rates.pauseMs,
    unit: "ms",
    baseline: rates.idlePauseMs,
    budget: `≤ ${maxPauseMs} ms`,
    isWithinBudget: rates.pauseMs <= maxPauseMs,
  });
}
