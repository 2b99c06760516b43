/**
 * Measures the ledger: adding events, recognising duplicates, and evicting events when it is full.
 */

import { alreadyChecked, type CheckedEvent } from "../../src/nara/ledger/event-trust.ts";
import { createLedger, type Ledger } from "../../src/nara/ledger/ledger.ts";
import { decodeAgain, mixWithFakeSignatures } from "../support/event-mix.ts";
import { addAll, countToFill } from "../support/fill-ledger.ts";
import { median } from "../support/report.ts";
import { durationMs, measureParsing, type ParseBaseline } from "./parse-baseline.ts";

export interface LedgerSizes {
  /** The capacity of the large ledger, in events. */
  readonly capacity: number;
  /** The number of events in one merge. */
  readonly merged: number;
}

export interface LedgerMeasurements {
  readonly parsing: ParseBaseline;
  readonly merges: MergeRates;
  readonly additions: AdditionCosts;
  readonly full: FullLedger;
}

export interface MergeRates {
  readonly events: number;
  readonly mergedPerS: number;
  readonly duplicatesPerS: number;
}

export interface AdditionCosts {
  readonly short: number;
  readonly long: number;
  /** Cost of one insertion into a ledger that holds `short` or `long` events, in µs. */
  readonly shortUs: number;
  readonly longUs: number;
}

export interface FullLedger {
  readonly stored: number;
  readonly additions: number;
  readonly meanUs: number;
  readonly longestMs: number;
}

const shortLength = 1000;
const timedAdditions = 10_000;
const rounds = 9;

export function measureLedger({ capacity, merged }: LedgerSizes): LedgerMeasurements {
  const count = countToFill(capacity) + timedAdditions;
  const mix = mixWithFakeSignatures({ seed: "ledger", count });
  const events = mix.events.map(alreadyChecked);
  return {
    parsing: measureParsing(events),
    merges: measureMerges(events.slice(0, merged), capacity),
    additions: measureAdditions(events, capacity),
    full: measureFullLedger(events, capacity),
  };
}

function measureMerges(events: readonly CheckedEvent[], capacity: number): MergeRates {
  const perS = (ms: number): number => (events.length / ms) * 1000;
  const copies = decodeAgain(events).map(alreadyChecked);
  const rates = Array.from({ length: rounds }, () => {
    const fresh = decodeAgain(events).map(alreadyChecked);
    const ledger = createLedger({ capacity });
    return {
      merged: perS(durationMs(() => addAll(ledger, fresh))),
      duplicates: perS(durationMs(() => addAll(ledger, copies))),
    };
  });
  return {
    events: events.length,
    mergedPerS: median(rates.map((rate) => rate.merged)),
    duplicatesPerS: median(rates.map(({ duplicates }) => duplicates)),
  };
}

/**
 * Measures insertions into a small and a large ledger. The measurements alternate, so that
 * background load affects both equally.
 */
function measureAdditions(events: readonly CheckedEvent[], longLength: number): AdditionCosts {
  const batches = 40;
  const batchSize = Math.min(500, Math.floor(longLength / (2 * batches)));
  const longLedger = createLedger({ capacity: Number.POSITIVE_INFINITY });
  addAll(longLedger, events.slice(0, longLength - batches * batchSize));
  const costs = Array.from({ length: batches }, (_, batch) => {
    const shortLedger = createLedger({ capacity: Number.POSITIVE_INFINITY });
    addAll(shortLedger, events.slice(0, shortLength));
    const from = longLength - (batches - batch) * batchSize;
    const next = events.slice(from, from + batchSize);
    const costUs = (ledger: Ledger): number =>
      (durationMs(() => addAll(ledger, next)) * 1000) / batchSize;
    return { shortUs: costUs(shortLedger), longUs: costUs(longLedger) };
  });
  return {
    short: shortLength,
    long: longLength,
    shortUs: median(costs.map(({ shortUs }) => shortUs)),
    longUs: median(costs.map(({ longUs }) => longUs)),
  };
}

function measureFullLedger(events: readonly CheckedEvent[], capacity: number): FullLedger {
  const ledger = createLedger({ capacity });
  const usedCount = fill(ledger, events);
  const timed = events.slice(usedCount, usedCount + timedAdditions);
  const costsMs = timed.map((event) => durationMs(() => ledger.add(event)));
  if (timed.length < shortLength)
    throw new Error(`only ${timed.length} events were left for the measurement`);
  return {
    stored: ledger.count(),
    additions: timed.length,
    meanUs: (costsMs.reduce((sum, ms) => sum + ms, 0) * 1000) / timed.length,
    longestMs: Math.max(...costsMs),
  };
}

/** Adds events until the ledger is full. Returns the number of events that were used. */
function fill(ledger: Ledger, events: readonly CheckedEvent[]): number {
  const full = events.findIndex((event) => {
    ledger.add(event);
    return ledger.count() >= ledger.capacity;
  });
  return full === -1 ? events.length : full + 1;
}
