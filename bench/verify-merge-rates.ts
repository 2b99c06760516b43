/**
 * Measures a whole memory's way in, on this engine: pages of events as JSON text are read, verified
 * and merged, next to WebCrypto verifying the same signatures and nothing else.
 */

import pLimit from "p-limit";
import { createSystemClock } from "../src/adapters/clock.ts";
import { createNobleCrypto } from "../src/adapters/crypto/noble-crypto.ts";
import { chooseCrypto } from "../src/adapters/crypto/web-crypto.ts";
import { maxSyncEvents } from "../src/nara/base/limits.ts";
import type { Crypto } from "../src/nara/base/ports.ts";
import { encodeBase64 } from "../src/nara/codec/base64.ts";
import type { SyncEvent } from "../src/nara/events/sync-event.ts";
import { createLedger, type Ledger } from "../src/nara/ledger/ledger.ts";
import { runInTurns } from "../src/nara/sync/event-list.ts";
import {
  readSyncResponse,
  syncResponseClaim,
  writeSyncResponse,
} from "../src/nara/sync/sync-response.ts";
import { createEventGate } from "../src/nara/trust/gate.ts";
import { createIntake } from "../src/nara/trust/intake.ts";
import { createKeyring } from "../src/nara/trust/keyring.ts";
import { type EventMix, type MixedNara, mixWithRealSignatures } from "./event-mix.ts";
import { longestPauseMs } from "./longest-pause.ts";
import { type RawClaim, rawClaims, rawVerify } from "./raw-verify.ts";
import { median } from "./report.ts";

export interface VerifyMergeRates {
  readonly events: number;
  /** Events per second from text to ledger. */
  readonly mergedPerS: number;
  /**
   * Verifications per second with `subtle.verify` alone. The keys are imported before, and each
   * page is verified in parallel.
   */
  readonly rawPerS: number;
  /** The median of `mergedPerS / rawPerS` of all rounds. */
  readonly mergedToRaw: number;
  /** The longest time that a message waited meanwhile. */
  readonly pauseMs: number;
  /** The same while this process does nothing, as a baseline. */
  readonly idlePauseMs: number;
}

const naras = 500;
const rounds = 3;
const untilNs = 1_800_000_000_000_000_000n;

/** @param count of events, a multiple of `maxSyncEvents` */
export async function measureVerifyMerge(count: number): Promise<VerifyMergeRates> {
  const port = await chooseCrypto(crypto.subtle, clock);
  const mix = withoutIds(
    await mixWithRealSignatures({ seed: "verify and merge", count, naras, untilNs }),
  );
  const pages = pagesOf(mix);
  const rates = await measureRates(port, mix, pages);
  const pauseMs = await measurePause(port, mix.naras, pages);
  const idleMs = (1000 * count) / rates.mergedPerS;
  const idlePauseMs = await longestPauseMs(() => new Promise((done) => setTimeout(done, idleMs)));
  return { events: count, ...rates, pauseMs, idlePauseMs };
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

/** The median of several runs, because a busy machine causes long pauses too. */
async function measurePause(
  port: Crypto,
  known: readonly MixedNara[],
  pages: readonly string[],
): Promise<number> {
  const pausesMs: number[] = [];
  for (let round = 0; round < rounds; round++) {
    const run = createMergeRun(port, known);
    pausesMs.push(
      await longestPauseMs(async () => {
        await pLimit(parallelPages).map(pages, (page) => run.take(page));
      }),
    );
  }
  return median(pausesMs);
}

/**
 * Naras send events without ids, because no signature covers them
 * (docs/reference/protocol/events-and-ledger.md §2).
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
 * The two measurements alternate after each five pages, so that other load on the machine affects
 * both.
 */
const pagesPerTurn = 5;
/**
 * A nara that starts fetches pages from several neighbours in parallel (services/history/pull.ts).
 */
const parallelPages = 2;

async function measureRound(pages: readonly string[], claims: readonly RawClaim[], run: MergeRun) {
  let mergedMs = 0;
  let rawMs = 0;
  for (let start = 0; start < pages.length; start += pagesPerTurn) {
    const turn = pages.slice(start, start + pagesPerTurn);
    const claimsOfTurn = turn.map((_, at) => {
      const first = (start + at) * maxSyncEvents;
      return claims.slice(first, first + maxSyncEvents);
    });
    const verifyRaw = async (): Promise<void> => {
      for (const page of claimsOfTurn) await rawVerify(page);
    };
    const rawFirst = start % (2 * pagesPerTurn) === 0;
    rawMs += rawFirst ? await durationMs(verifyRaw) : 0;
    mergedMs += await durationMs(() => pLimit(parallelPages).map(turn, (page) => run.take(page)));
    rawMs += rawFirst ? 0 : await durationMs(verifyRaw);
  }
  const events = pages.length * maxSyncEvents;
  return { merged: (events / mergedMs) * 1000, raw: (events / rawMs) * 1000 };
}

interface MergeRun {
  take(page: string): Promise<void>;
}

const clock = createSystemClock();

/** An empty ledger, and a keyring with the keys of all naras. */
function createMergeRun(port: Crypto, known: readonly MixedNara[]): MergeRun {
  const ledger: Ledger = createLedger({ capacity: Number.POSITIVE_INFINITY });
  const keyring = createKeyring({ name: "me", id: "my-id", publicKey: "" }, () => 0);
  for (const { name, publicKey } of known) keyring.pin(name, "", encodeBase64(publicKey));
  const tierOf = () => "trusted" as const;
  let refused = 0;
  const intake = createIntake({
    gate: createEventGate({
      clock: { nowNs: () => untilNs },
      crypto: port,
      keyring,
      tierOf,
      me: "me",
    }),
    ledger,
    me: "me",
    keyring,
    tierOf,
    clock,
    personality: { agreeableness: 50, sociability: 50, chill: 50 },
    countDrop(reason) {
      // Expected: the ledger keeps only five pings to a target and twenty observations by one nara
      // of another.
      if (reason !== "outdated") refused++;
    },
  });
  return {
    async take(page) {
      const response = await runInTurns(readSyncResponse(page), clock);
      if (!response.ok) throw new Error(`a page was refused: ${response.refusal}`);
      const from = known.find(({ name }) => name === response.value.from);
      const claim = from && syncResponseClaim(response.value, from.publicKey);
      const [holds] = claim === undefined ? [false] : await port.verify([claim]);
      if (holds !== true) throw new Error("a page's signature does not hold");
      await intake.take(response.value.events, { path: "sync", from: response.value.from });
      if (refused > 0) throw new Error(`${refused} good events were refused`);
    },
  };
}

function pagesOf({ naras: [author], events: all }: EventMix): readonly string[] {
  if (author === undefined) throw new Error("the event mix has no naras");
  const signer = { name: author.name, keyPair: createNobleCrypto().keyPair(author.seed) };
  const pages: string[] = [];
  for (let start = 0; start < all.length; start += maxSyncEvents) {
    const page = { events: all.slice(start, start + maxSyncEvents), nextCursor: "" };
    pages.push(writeSyncResponse(page, signer, untilNs));
  }
  return pages;
}

async function durationMs(task: () => Promise<unknown>): Promise<number> {
  const startMs = performance.now();
  await task();
  return performance.now() - startMs;
}
