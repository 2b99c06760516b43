/**
 * Measures bulk ingestion on the current JavaScript engine: pages of events are parsed from JSON,
 * verified and merged into a ledger. The baseline is plain WebCrypto verifying the same signatures.
 */

import pLimit from "p-limit";
import { chooseCrypto } from "../../src/adapters/crypto/web-crypto.ts";
import { maxSyncEvents } from "../../src/nara/base/limits.ts";
import type { Crypto } from "../../src/nara/base/ports.ts";
import type { SyncEvent } from "../../src/nara/events/sync-event.ts";
import { type EventMix, type MixedNara, mixWithRealSignatures } from "../support/event-mix.ts";
import { clock, createMergeRun, type MergeRun, pagesOf } from "../support/merge-run.ts";
import { type RawClaim, rawClaims, rawVerify } from "../support/raw-verify.ts";
import { median } from "../support/report.ts";
import { maxEventLoopDelayMs } from "./event-loop-delay.ts";
import { measureParsing } from "./parse-baseline.ts";

export interface VerifyMergeRates {
  readonly events: number;
  /** Events per second, from JSON text into the ledger. */
  readonly mergedPerS: number;
  /**
   * Verifications per second with `subtle.verify` alone. The keys are imported in advance, and the
   * signatures of each page are verified in parallel.
   */
  readonly rawPerS: number;
  /** The median of `mergedPerS / rawPerS` of all rounds. */
  readonly mergedToRaw: number;
  /** The maximum event loop delay during ingestion. */
  readonly loopDelayMs: number;
  /** Baseline: the time for which `JSON.parse` blocks the event loop with one page. */
  readonly parsePageMs: number;
}

const naras = 500;
const rounds = 3;

/**
 * Measures throughput and event loop delay.
 * @param count the number of events, a multiple of `maxSyncEvents`
 */
export async function measureVerifyMerge(count: number): Promise<VerifyMergeRates> {
  const port = await chooseCrypto(crypto.subtle, clock);
  const mix = withoutIds(await mixWithRealSignatures({ seed: "verify and merge", count, naras }));
  const pages = pagesOf(mix);
  const rates = await measureRates(port, mix, pages);
  const loopDelayMs = await measureLoopDelay(port, mix.naras, pages);
  return { events: count, ...rates, loopDelayMs, parsePageMs: measureParsing(mix.events).pageMs };
}

async function measureRates(port: Crypto, mix: EventMix, pages: readonly string[]) {
  const claims = await rawClaims(mix);
  await measureRound(pages.slice(0, 2), claims, createMergeRun(port, mix.naras));
  const rates: { merged: number; raw: number }[] = [];
  for (let round = 0; round < rounds; round++) {
    rates.push(await measureRound(pages, claims, createMergeRun(port, mix.naras)));
  }
  return {
    mergedPerS: median(rates.map(({ merged }) => merged)),
    rawPerS: median(rates.map(({ raw }) => raw)),
    mergedToRaw: median(rates.map(({ merged, raw }) => merged / raw)),
  };
}

/**
 * Returns the maximum event loop delay, as the median of several runs, because background load also
 * causes long delays.
 */
async function measureLoopDelay(
  port: Crypto,
  known: readonly MixedNara[],
  pages: readonly string[],
): Promise<number> {
  const delaysMs: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const run = createMergeRun(port, known);
    delaysMs.push(
      await maxEventLoopDelayMs(async () => {
        await pLimit(parallelPages).map(pages, (page) => run.ingest(page));
      }),
    );
  }
  return median(delaysMs);
}

/**
 * Clears the nara ids in the events. Naras send events without these ids, because no signature
 * covers them (docs/reference/protocol/events-and-ledger.md §2).
 */
const withoutIds = (mix: EventMix): EventMix => ({
  ...mix,
  events: mix.events.map((event) => {
    const idFields = Object.keys(event.payload).filter((field) => /(_id|^ID)$/.test(field));
    const blanks = Object.fromEntries(idFields.map((field) => [field, ""]));
    return { ...event, emitterId: "", payload: { ...event.payload, ...blanks } } as SyncEvent;
  }),
});

/**
 * Ingestion and the baseline alternate after this many pages, so that background load affects both
 * equally.
 */
const pagesPerBatch = 5;
/**
 * The number of pages that are ingested concurrently, because a starting nara fetches from several
 * neighbours in parallel (services/history/pull.ts).
 */
const parallelPages = 2;

async function measureRound(pages: readonly string[], claims: readonly RawClaim[], run: MergeRun) {
  let mergedMs = 0;
  let rawMs = 0;
  for (let start = 0; start < pages.length; start += pagesPerBatch) {
    const batch = pages.slice(start, start + pagesPerBatch);
    const batchClaims = batch.map((_, index) => {
      const first = (start + index) * maxSyncEvents;
      return claims.slice(first, first + maxSyncEvents);
    });
    const verifyRaw = async (): Promise<void> => {
      for (const page of batchClaims) await rawVerify(page);
    };
    const rawFirst = start % (2 * pagesPerBatch) === 0;
    rawMs += rawFirst ? await durationMs(verifyRaw) : 0;
    mergedMs += await durationMs(() =>
      pLimit(parallelPages).map(batch, (page) => run.ingest(page)),
    );
    rawMs += rawFirst ? 0 : await durationMs(verifyRaw);
  }
  const events = pages.length * maxSyncEvents;
  return { merged: (events / mergedMs) * 1000, raw: (events / rawMs) * 1000 };
}

async function durationMs(task: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await task();
  return performance.now() - startMs;
}
