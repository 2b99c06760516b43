/** The path of a sync response from JSON text into the ledger, without any services. */
import { createSystemClock } from "../../src/adapters/clock.ts";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { maxSyncEvents } from "../../src/nara/base/limits.ts";
import type { Crypto } from "../../src/nara/base/ports.ts";
import { encodeBase64 } from "../../src/nara/codec/base64.ts";
import { createLedger, type Ledger } from "../../src/nara/ledger/ledger.ts";
import { runCoroutine } from "../../src/nara/sync/event-list.ts";
import {
  readSyncResponse,
  syncResponseClaim,
  writeSyncResponse,
} from "../../src/nara/sync/sync-response.ts";
import { createEventVerifier } from "../../src/nara/trust/event-verifier.ts";
import { createIngestion } from "../../src/nara/trust/ingestion.ts";
import { createKeyring } from "../../src/nara/trust/keyring.ts";
import { type EventMix, type MixedNara, untilNs } from "./event-mix.ts";

export interface MergeRun {
  /** Returns how many events were merged, counted as `addAll` does. */
  ingest(page: string): Promise<number>;
}

/** Stands still at the end of the event mix. */
export const clock = { ...createSystemClock(), nowNs: () => untilNs };

/**
 * Creates an ingestion pipeline with an empty ledger, and with the keys of all naras in its
 * keyring.
 */
export function createMergeRun(port: Crypto, known: readonly MixedNara[]): MergeRun {
  const ledger: Ledger = createLedger({ capacity: Number.POSITIVE_INFINITY });
  const keyring = createKeyring({ name: "me", id: "my-id", publicKey: "" }, () => 0);
  for (const { name, publicKey } of known) keyring.pin(name, undefined, encodeBase64(publicKey));
  const tierOf = () => "trusted" as const;
  const ingestion = createIngestion({
    verifier: createEventVerifier({
      clock,
      crypto: port,
      keyring,
      tierOf,
      me: "me",
    }),
    ledger,
    me: "me",
    directory: keyring,
    tierOf,
    clock,
    personality: { agreeableness: 50, sociability: 50, chill: 50 },
    countDrop() {},
  });
  return {
    async ingest(page) {
      const response = await runCoroutine(readSyncResponse(page), clock);
      if (!response.ok) throw new Error(`a page was rejected: ${response.error}`);
      const from = known.find(({ name }) => name === response.value.from);
      const claim = from && syncResponseClaim(response.value, from.publicKey);
      const [isValid] = claim === undefined ? [false] : await port.verify([claim]);
      if (isValid !== true) throw new Error("a page has an invalid signature");
      const source = { path: "sync", from: response.value.from } as const;
      const { added, dropped } = await ingestion.ingest(response.value.events, source);
      return added + (dropped.get("outdated") ?? 0);
    },
  };
}

/** Returns the events as signed sync responses. */
export function pagesOf({ naras: [author], events: all }: EventMix): readonly string[] {
  if (author === undefined) throw new Error("the event mix has no naras");
  const signer = { name: author.name, keyPair: createNobleCrypto().keyPair(author.seed) };
  const pages: string[] = [];
  for (let start = 0; start < all.length; start += maxSyncEvents) {
    const page = { events: all.slice(start, start + maxSyncEvents), nextCursor: undefined };
    pages.push(writeSyncResponse(page, signer, untilNs).json);
  }
  return pages;
}
