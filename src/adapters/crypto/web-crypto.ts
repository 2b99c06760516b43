/**
 * Ed25519 with the engine's WebCrypto. It is about twenty times faster than TypeScript.
 *
 * Engines differ from Go, and from their own earlier versions, for points of small order and
 * unreduced encodings. Signatures with them are not given to the engine. The slower implementation
 * verifies them (docs/explanation/ed25519.md).
 */

import { equalBytes } from "@noble/ciphers/utils.js";
import { hexToBytes } from "@noble/hashes/utils.js";
import { BoundedMap } from "../../nara/base/bounded-map.ts";
import type { Clock, Crypto, SignatureClaim } from "../../nara/base/ports.ts";
import { createSystemClock } from "../clock.ts";
import { createNobleCrypto, isCornerCase, isWellFormed } from "./noble-crypto.ts";

/**
 * How many imported keys are kept. An import takes a tenth of the time of a verification, so
 * importing a key again is cheap.
 */
const maxKeptKeys = 1024;

/**
 * How many signatures are given to the engine before other work may run. In Chromium's workers,
 * each is verified synchronously in about 50 µs, and waiting for its promise does not let other
 * work run (docs/explanation/ed25519.md).
 */
export const claimsAtOnce = 64;

/**
 * @param fallback signs, and verifies the signatures that the engine does not decide.
 * @param clock lets other work run between verifications.
 */
export function createWebCrypto(
  subtle: SubtleCrypto,
  fallback: Crypto,
  clock: Pick<Clock, "yieldToEventLoop"> = createSystemClock(),
): Crypto {
  const keys = createKeyCache(subtle);

  /** Undefined when the engine must not decide about this signature. */
  const askEngine = (claim: SignatureClaim): EngineVerdict | Promise<EngineVerdict> => {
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
      const batches: Promise<readonly EngineVerdict[]>[] = [];
      for (let start = 0; start < claims.length; start += claimsAtOnce) {
        await clock.yieldToEventLoop();
        const batch = verdictsOf(claims.slice(start, start + claimsAtOnce).map(askEngine));
        // The engine can work on this batch while we wait for the one before.
        await batches.at(-1);
        batches.push(batch);
      }
      const verdicts = (await Promise.all(batches)).flat();
      const undecided = claims.filter((_, at) => verdicts[at] === undefined);
      if (undecided.length === 0) return verdicts.map((verdict) => verdict === true);
      const decided = (await fallback.verify(undecided)).values();
      return verdicts.map((verdict) => verdict ?? decided.next().value ?? false);
    },
  };
}

/** Undefined: the engine has not decided. */
type EngineVerdict = boolean | undefined;

/**
 * Waits for all verdicts. A verification that fails with an error gives no verdict. Errors are
 * rare, so the verdicts are only awaited one by one after an error.
 */
function verdictsOf(
  answers: readonly (EngineVerdict | Promise<EngineVerdict>)[],
): Promise<readonly EngineVerdict[]> {
  const noVerdict = (): undefined => undefined;
  return Promise.all(answers).catch(() =>
    Promise.all(answers.map((answer) => Promise.resolve(answer).catch(noVerdict))),
  );
}

/** @throws (rejects) when the engine has no Ed25519 or refuses the key. */
function importPublicKey(subtle: SubtleCrypto, publicKey: Uint8Array): Promise<CryptoKey> {
  return subtle.importKey("raw", publicKey as Uint8Array<ArrayBuffer>, "Ed25519", true, ["verify"]);
}

/** The engine's own verdict. */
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
 * Removes the oldest key when it is full, and keys that the engine refuses. If two keys have the
 * same hash, only the later one is kept.
 */
function createKeyCache(subtle: SubtleCrypto) {
  const entries = new BoundedMap<number, KeyEntry>(maxKeptKeys);
  return {
    entryOf(publicKey: Uint8Array): KeyEntry {
      const hash = hashOf(publicKey);
      const known = entries.get(hash);
      if (known !== undefined && equalBytes(known.publicKey, publicKey)) return known;
      const entry: KeyEntry = {
        publicKey: publicKey.slice(),
        isCornerCase: isCornerCase(publicKey),
        importing: isCornerCase(publicKey)
          ? Promise.reject(new RangeError("the engine is not asked about this key"))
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

/** FNV-1a. */
function hashOf(bytes: Uint8Array): number {
  let hash = 0x811c9dc5;
  for (let at = 0; at < bytes.length; at++) hash = Math.imul(hash ^ (bytes[at] ?? 0), 0x01000193);
  return hash;
}

export type ChosenCrypto = Crypto & { readonly kind: "web-crypto" | "noble" };

/**
 * Chooses the fastest implementation of Ed25519 that accepts the same signatures as Go.
 *
 * @param subtle `crypto.subtle`. Undefined in an insecure context.
 * @param clock lets other work run between verifications.
 * @returns never rejects.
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
 * Signatures with Go's verdicts, to test an engine: the two cases "mixed order A+1T R+1T" of
 * tests/vectors/ed25519.json. An engine that multiplies by the cofactor accepts both
 * (docs/explanation/ed25519.md).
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
    const verdicts = await Promise.all(probes.map((probe) => verifyProbe(subtle, probe)));
    return verdicts.every((verdict, at) => verdict === probes[at]?.isValidInGo);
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
