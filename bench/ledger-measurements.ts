/**
 * Measures the ledger: adding events, recognising duplicates, and evicting events when it is full.
 */

import { alreadyChecked, type CheckedEvent } from "../src/nara/ledger/event-trust.ts";
import { createLedger, type Ledger } from "../src/nara/ledger/ledger.ts";
import { addAll } from "./add-all.ts";
import { decodeAgain, mixWithFakeSignatures } from "./event-mix.ts";
import { median } from "./report.ts";

export interface LedgerSizes {
  /** Events of the long ledger. */
  readonly capacity: number;
  /** Events of one merge. */
  readonly merged: number;
}

export interface LedgerMeasurements {
  readonly merges: MergeRates;
  readonly additions: AdditionCosts;
  readonly full: FullLedger;
}

export interface MergeRates {
  readonly events: number;
  /** Events per second into an array and a map by id, as a baseline. */
  readonly mapOnlyPerS: number;
  readonly mergedPerS: number;
  readonly duplicatesPerS: number;
}

export interface AdditionCosts {
  readonly short: number;
  readonly long: number;
  /** Cost of one addition to a ledger with `short` or `long` events. */
  readonly shortUs: number;
  readonly longUs: number;
}

export interface FullLedger {
  readonly kept: number;
  readonly additions: number;
  readonly meanUs: number;
  readonly longestMs: number;
}

const shortLength = 1000;
/** More events than the capacity fill a ledger, because it keeps only five pings for each nara. */
const surplus = 1.05;
const timedAdditions = 10_000;
const rounds = 9;

export function measureLedger({ capacity, merged }: LedgerSizes): LedgerMeasurements {
  const count = Math.ceil(capacity * surplus) + timedAdditions;
  const mix = mixWithFakeSignatures({ seed: "ledger", count });
  const events = mix.events.map(alreadyChecked);
  return {
    merges: measureMerges(events.slice(0, merged), capacity),
    additions: measureAdditions(events, capacity),
    full: measureFullLedger(events, capacity),
  };
}

function measureMerges(events: readonly CheckedEvent[], capacity: number): MergeRates {
  const perS = (ms: number): number => (events.length / ms) * 1000;
  const again = decodeAgain(events).map(alreadyChecked);
  const rates = Array.from({ length: rounds }, () => {
    const fresh = decodeAgain(events).map(alreadyChecked);
    const ledger = createLedger({ capacity });
    return {
      bare: perS(mergeIntoMapMs(fresh)),
      merged: perS(durationMs(() => addAll(ledger, fresh))),
      duplicates: perS(durationMs(() => addAll(ledger, again))),
    };
  });
  return {
    events: events.length,
    mapOnlyPerS: median(rates.map(({ bare }) => bare)),
    mergedPerS: median(rates.map((rate) => rate.merged)),
    duplicatesPerS: median(rates.map(({ duplicates }) => duplicates)),
  };
}

function mergeIntoMapMs(events: readonly CheckedEvent[]): number {
  const list: CheckedEvent[] = [];
  const byId = new Map<string, CheckedEvent>();
  return durationMs(() => {
    for (const event of events) {
      if (byId.has(event.id)) continue;
      byId.set(event.id, event);
      list.push(event);
    }
  });
}

/** Measures short and long ledgers alternately, so that other load on the machine affects both. */
function measureAdditions(events: readonly CheckedEvent[], longLength: number): AdditionCosts {
  const turns = 40;
  const perTurn = Math.min(500, Math.floor(longLength / (2 * turns)));
  const longLedger = createLedger({ capacity: Number.POSITIVE_INFINITY });
  addAll(longLedger, events.slice(0, longLength - turns * perTurn));
  const costs = Array.from({ length: turns }, (_, turn) => {
    const shortLedger = createLedger({ capacity: Number.POSITIVE_INFINITY });
    addAll(shortLedger, events.slice(0, shortLength));
    const from = longLength - (turns - turn) * perTurn;
    const next = events.slice(from, from + perTurn);
    const costUs = (ledger: Ledger): number =>
      (durationMs(() => addAll(ledger, next)) * 1000) / perTurn;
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
  const begun = fill(ledger, events);
  const timed = events.slice(begun, begun + timedAdditions);
  const costsMs = timed.map((event) => durationMs(() => ledger.add(event)));
  if (timed.length < shortLength)
    throw new Error(`only ${timed.length} events were left for the measurement`);
  return {
    kept: ledger.count(),
    additions: timed.length,
    meanUs: (costsMs.reduce((sum, ms) => sum + ms, 0) * 1000) / timed.length,
    longestMs: Math.max(...costsMs),
  };
}

/** Adds events until the ledger is full. Returns the number of events that this took. */
function fill(ledger: Ledger, events: readonly CheckedEvent[]): number {
  const full = events.findIndex((event) => {
    ledger.add(event);
    return ledger.count() >= ledger.capacity;
  });
  return full + 1;
}

function durationMs(task: () => unknown): number {
  const startMs = performance.now();
  task();
  return performance.now() - startMs;
}
