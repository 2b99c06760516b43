/** Chooses the fastest implementation of Ed25519 that accepts the same signatures as Go. */

import { hexToBytes } from "@noble/hashes/utils.js";
import type { Clock, Crypto, SignatureClaim } from "../../nara/base/ports.ts";
import { createSystemClock } from "../clock.ts";
import { createNobleCrypto } from "./noble-crypto.ts";
import { createWebCrypto, importPublicKey, verifyWith } from "./web-crypto.ts";

export type ChosenCrypto = Crypto & { readonly kind: "web-crypto" | "noble" };

/**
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
