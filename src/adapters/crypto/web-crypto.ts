/**
 * Implements the `Crypto` port (Ed25519) with the JavaScript engine's WebCrypto, which verifies
 * about twenty times faster than pure JavaScript.
 *
 * All naras must accept the same signatures as the Go implementation. For corner cases (points of
 * small order and unreduced encodings), engines disagree with Go and even with their own earlier
 * versions. A slower fallback therefore verifies those signatures.
 */

import { equalBytes } from "@noble/ciphers/utils.js";
import { hexToBytes } from "@noble/hashes/utils.js";
import { BoundedMap } from "../../nara/base/bounded-map.ts";
import type { Clock, Crypto, SignatureClaim } from "../../nara/base/ports.ts";
import { createSystemClock } from "../clock.ts";
import { createNobleCrypto, isCornerCase, isWellFormed } from "./noble-crypto.ts";

/**
 * Capacity of the cache of imported keys. A cache miss is cheap, because an import takes a tenth of
 * the time of a verification.
 */
const maxCachedKeys = 1024;

/**
 * The number of signatures to verify before yielding to the event loop. In Chromium's workers,
 * `subtle.verify` blocks for about 50 µs per signature, and awaiting its promise does not yield.
 */
export const verifyBatchSize = 64;

/**
 * Creates the WebCrypto implementation.
 *
 * @param fallback creates key pairs, and verifies corner cases and the signatures on which the
 *   engine fails
 * @param clock used to yield to the event loop between batches
 */
export function createWebCrypto(
  subtle: SubtleCrypto,
  fallback: Crypto,
  clock: Pick<Clock, "yieldToEventLoop"> = createSystemClock(),
): Crypto {
  const keys = createKeyCache(subtle);

  /** Returns undefined for a corner case, which is left to the fallback. */
  const verifyWithEngine = (claim: SignatureClaim): EngineResult | Promise<EngineResult> => {
    if (!isWellFormed(claim)) return false;
    if (isCornerCase(claim.signature)) return undefined;
    const entry = keys.entryOf(claim.publicKey);
    if (entry.isCornerCase) return undefined;
    return entry.key === undefined
      ? entry.importing.then((key) => verifyWith(subtle, key, claim))
      : verifyWith(subtle, entry.key, claim);
  };

  return {
    keyPair: fallback.keyPair,

    async verify(claims) {
      const batches: Promise<readonly EngineResult[]>[] = [];
      for (let start = 0; start < claims.length; start += verifyBatchSize) {
        await clock.yieldToEventLoop();
        const batch = settleResults(
          claims.slice(start, start + verifyBatchSize).map(verifyWithEngine),
        );
        // Pipelining: the engine works on this batch while the previous batch is awaited.
        await batches.at(-1);
        batches.push(batch);
      }
      return completeResults(claims, (await Promise.all(batches)).flat(), fallback);
    },
  };
}

/** Whether a signature is valid. Undefined means that the fallback must decide. */
export type EngineResult = boolean | undefined;

/** Returns the verdict on each claim. `fallback` verifies those that the engine left undecided. */
export async function completeResults(
  claims: readonly SignatureClaim[],
  results: readonly EngineResult[],
  fallback: Pick<Crypto, "verify">,
): Promise<boolean[]> {
  const undecided = claims.filter((_, index) => results[index] === undefined);
  if (undecided.length === 0) return results.map((result) => result === true);
  const decided = (await fallback.verify(undecided)).values();
  return results.map((result) => result ?? decided.next().value ?? false);
}

/**
 * Awaits all results, and maps a rejected verification to undefined. Rejections are rare, so the
 * per-promise handlers are only attached after the first one.
 */
function settleResults(
  pending: readonly (EngineResult | Promise<EngineResult>)[],
): Promise<readonly EngineResult[]> {
  const undecided = (): undefined => undefined;
  return Promise.all(pending).catch(() =>
    Promise.all(pending.map((result) => Promise.resolve(result).catch(undecided))),
  );
}

/** Imports a public key. Rejects if the engine lacks Ed25519 or considers the key invalid. */
function importPublicKey(subtle: SubtleCrypto, publicKey: Uint8Array): Promise<CryptoKey> {
  return subtle.importKey("raw", publicKey as Uint8Array<ArrayBuffer>, "Ed25519", true, ["verify"]);
}

function verifyWith(
  subtle: SubtleCrypto,
  key: CryptoKey,
  { message, signature }: SignatureClaim,
): Promise<boolean> {
  return subtle.verify(
    "Ed25519",
    key,
    signature as Uint8Array<ArrayBuffer>,
    message as Uint8Array<ArrayBuffer>,
  );
}

interface KeyEntry {
  readonly publicKey: Uint8Array;
  readonly isCornerCase: boolean;
  readonly importing: Promise<CryptoKey>;
  /** Undefined until the key is imported. */
  key: CryptoKey | undefined;
}

/**
 * Creates a bounded cache of imported keys, which evicts the oldest entry first. Failed imports are
 * not cached. On a hash collision, the newer key replaces the older one.
 */
function createKeyCache(subtle: SubtleCrypto) {
  const entries = new BoundedMap<number, KeyEntry>(maxCachedKeys);
  return {
    entryOf(publicKey: Uint8Array): KeyEntry {
      const hash = hashOf(publicKey);
      const known = entries.get(hash);
      if (known !== undefined && equalBytes(known.publicKey, publicKey)) return known;
      const entry: KeyEntry = {
        publicKey: publicKey.slice(),
        isCornerCase: isCornerCase(publicKey),
        importing: isCornerCase(publicKey)
          ? Promise.reject(new RangeError("corner-case keys are not imported into WebCrypto"))
          : importPublicKey(subtle, publicKey),
        key: undefined,
      };
      entries.set(hash, entry);
      entry.importing.then(
        (key) => {
          entry.key = key;
        },
        () => {
          if (!entry.isCornerCase) entries.delete(hash);
        },
      );
      return entry;
    },
  };
}

/** Returns the 32-bit FNV-1a hash. */
function hashOf(bytes: Uint8Array): number {
  let hash = 0x811c9dc5;
  for (let index = 0; index < bytes.length; index++)
    hash = Math.imul(hash ^ (bytes[index] ?? 0), 0x01000193);
  return hash;
}

export type ChosenCrypto = Crypto & { readonly kind: "web-crypto" | "noble" };

/**
 * Chooses the fastest implementation of Ed25519 that accepts the same signatures as Go. Never
 * rejects.
 *
 * @param subtle `crypto.subtle`, which is undefined in an insecure context
 * @param clock used to yield to the event loop between verifications
 */
export async function chooseCrypto(
  subtle: SubtleCrypto | undefined,
  clock: Pick<Clock, "yieldToEventLoop"> = createSystemClock(),
): Promise<ChosenCrypto> {
  const noble = createNobleCrypto(clock);
  if (subtle !== undefined && (await agreesWithGo(subtle))) {
    return { ...createWebCrypto(subtle, noble, clock), kind: "web-crypto" };
  }
  return { ...noble, kind: "noble" };
}

interface Probe {
  readonly publicKeyHex: string;
  readonly messageHex: string;
  readonly signatureHex: string;
  readonly isValidInGo: boolean;
}

/**
 * Test vectors that detect an engine which disagrees with Go: the two "mixed order A+1T R+1T" cases
 * of tests/vectors/ed25519.json. Go accepts only the first, whereas a cofactored verifier accepts
 * both.
 */
const probes: readonly Probe[] = [
  {
    publicKeyHex: "b01473561c2fceab728d6412c5580c7bf1da9777c9d0e15dc63e760fc4d7e0db",
    messageHex: "6d69786564206f726465722031",
    signatureHex:
      "1c74c2ca4baf5747ab33e3d55c7183da9c0f146a8f891bdc93a080859fcd4bb4" +
      "cffcb03a7aceb3827a64a1fa4fe763239add021d9ef7d7033675fd762298de0e",
    isValidInGo: true,
  },
  {
    publicKeyHex: "b01473561c2fceab728d6412c5580c7bf1da9777c9d0e15dc63e760fc4d7e0db",
    messageHex: "6d69786564206f726465722030",
    signatureHex:
      "1c74c2ca4baf5747ab33e3d55c7183da9c0f146a8f891bdc93a080859fcd4bb4" +
      "3041ea54be03f97302a06624e2e85b642fde53c65807f3e2f416c59156f7620a",
    isValidInGo: false,
  },
];

async function agreesWithGo(subtle: SubtleCrypto): Promise<boolean> {
  try {
    const results = await Promise.all(probes.map((probe) => verifyProbe(subtle, probe)));
    return results.every((isValid, index) => isValid === probes[index]?.isValidInGo);
  } catch {
    return false;
  }
}

async function verifyProbe(subtle: SubtleCrypto, probe: Probe): Promise<boolean> {
  const claim: SignatureClaim = {
    publicKey: hexToBytes(probe.publicKeyHex),
    message: hexToBytes(probe.messageHex),
    signature: hexToBytes(probe.signatureHex),
  };
  return verifyWith(subtle, await importPublicKey(subtle, claim.publicKey), claim);
}
