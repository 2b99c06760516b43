/**
 * Measures how long it takes to draw a sample of 5000 events from a large ledger, as requested by a
 * nara that is starting.
 */
import { createSystemRandom } from "../../src/adapters/random.ts";
import { isAlwaysSampled, type SyncEvent } from "../../src/nara/events/sync-event.ts";
import { alreadyChecked } from "../../src/nara/ledger/event-trust.ts";
import { createLedger } from "../../src/nara/ledger/ledger.ts";
import { sampleEvents } from "../../src/nara/sync/sample.ts";
import { mixWithFakeSignatures } from "../support/event-mix.ts";
import { countToFill, fillLedger } from "../support/fill-ledger.ts";
import { median, printMeasurement } from "../support/report.ts";
import { measureParsing } from "./parse-baseline.ts";

const sampleSize = 5000;
/** Budget relative to parsing a page, which has as many events as the sample. */
const maxRatio = 4.6;
const runs = 9;

export function reportSampling(capacity: number, nowNs: bigint): void {
  const { events } = mixWithFakeSignatures({
    seed: "sampling",
    count: countToFill(capacity),
    untilNs: nowNs,
  });
  report("many of them always sampled", events, capacity, nowNs);
  const drawn = events.filter((event) => event.kind !== "ping" && !isAlwaysSampled(event));
  report("all drawn at random", drawn, capacity, nowNs);
}

function report(
  description: string,
  events: readonly SyncEvent[],
  capacity: number,
  nowNs: bigint,
): void {
  const random = createSystemRandom();
  const ledger = createLedger({ capacity });
  fillLedger(ledger, events.map(alreadyChecked));
  const sampler = { me: "nara-0001", nowNs, random };
  const sampleMs = median(
    Array.from({ length: runs }, () => {
      const startMs = performance.now();
      const sample = sampleEvents(ledger.sharedSamplePool(), sampleSize, sampler);
      if (sample.length !== sampleSize) throw new Error(`${sample.length} events were drawn`);
      return performance.now() - startMs;
    }),
  );
  printMeasurement({
    name: `sample of ${sampleSize} out of ${ledger.count()}, ${description}`,
    value: sampleMs,
    unit: "ms",
    baseline: measureParsing(events).pageMs,
    budget: { maxRatio },
  });
}
