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
 * Signatures with Go's verdicts, to test an engine: speccheck cases 3 and 4. An engine that multiplies
 * by the cofactor accepts both (docs/explanation/ed25519.md).
 */
const probes: readonly Probe[] = [
  {
    publicKeyHex: "cdb267ce40c5cd45306fa5d2f29731459387dbf9eb933b7bd5aed9a765b88d4d",
    messageHex: "9bd9f44f4dcc75bd531b56b2cd280b0bb38fc1cd6d1230e14861d861de092e79",
    signatureHex:
      "9046a64750444938de19f227bb80485e92b83fdb4b6506c160484c016cc1852f" +
      "87909e14428a7a1d62e9f22f3d3ad7802db02eb2e688b6c52fcd6648a98bd009",
    isValidInGo: true,
  },
  {
    publicKeyHex: "cdb267ce40c5cd45306fa5d2f29731459387dbf9eb933b7bd5aed9a765b88d4d",
    messageHex: "e47d62c63f830dc7a6851a0b1f33ae4bb2f507fb6cffec4011eaccd55b53f56c",
    signatureHex:
      "160a1cb0dc9c0258cd0a7d23e94d8fa878bcb1925f2c64246b2dee1796bed512" +
      "5ec6bc982a269b723e0668e540911a9a6a58921d6925e434ab10aa7940551a09",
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
