/**
 * All implementations of the Crypto port must accept the same signatures as Go, even on an engine
 * that refuses points of small order (docs/explanation/ed25519.md).
 */
import { Point } from "@noble/ed25519";
import { hexToBytes } from "@noble/hashes/utils.js";
import { expect } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { createNodeCrypto } from "../../src/adapters/crypto/server-crypto.ts";
import { createWebCrypto } from "../../src/adapters/crypto/web-crypto.ts";
import type { Crypto } from "../../src/nara/base/ports.ts";
import { coverSections, testCases } from "./support.ts";

interface Ed25519Vector {
  readonly name: string;
  readonly publicKeyHex: string;
  readonly messageHex: string;
  readonly signatureHex: string;
  /** The result of crypto/ed25519.Verify in Go. */
  readonly go: boolean;
}

const { subtle } = globalThis.crypto;
const noble = createNobleCrypto();
const implementations: readonly Crypto[] = [
  noble,
  createNodeCrypto({ yieldToEventLoop: async () => {} }),
  createWebCrypto(subtle, noble),
  createWebCrypto(refusingSmallOrder(), noble),
];

const checkAll = (cases: readonly Ed25519Vector[]) => testCases(cases, checkVerdict);

coverSections("ed25519.json", {
  speccheck: checkAll,
  zip215: checkAll,
  rfc8032: checkAll,
  wycheproof: checkAll,
  mixedOrder: checkAll,
  unreduced: checkAll,
  scalarBounds: checkAll,
});

async function checkVerdict(vector: Ed25519Vector): Promise<void> {
  const claim = {
    publicKey: hexToBytes(vector.publicKeyHex),
    message: hexToBytes(vector.messageHex),
    signature: hexToBytes(vector.signatureHex),
  };
  const verdicts = await Promise.all(implementations.map((each) => each.verify([claim])));
  expect(verdicts).toEqual(implementations.map(() => [vector.go]));
}

/** Simulates an engine that refuses keys and R of small order. */
function refusingSmallOrder(): SubtleCrypto {
  const isSmall = (encoding: Uint8Array) => {
    try {
      return Point.fromBytes(encoding, true).isSmallOrder();
    } catch {
      return false;
    }
  };
  const importRaw: SubtleCrypto["importKey"] = subtle.importKey.bind(subtle);
  return {
    importKey: async (...args: Parameters<typeof importRaw>) => {
      if (isSmall(args[1] as Uint8Array)) {
        throw new DOMException("small order", "DataError");
      }
      return importRaw(...args);
    },
    verify: async (...args: Parameters<SubtleCrypto["verify"]>) =>
      !isSmall((args[2] as Uint8Array).subarray(0, 32)) && subtle.verify(...args),
  } as SubtleCrypto;
}
