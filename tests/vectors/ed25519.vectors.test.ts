/**
 * Every implementation of the Crypto port must accept exactly the same signatures as Go, even on an
 * engine that rejects points of small order.
 */
import { Point } from "@noble/ed25519";
import { hexToBytes } from "@noble/hashes/utils.js";
import { describe, expect, test } from "vitest";
import { createNobleCrypto } from "../../src/adapters/crypto/noble-crypto.ts";
import { createNodeCrypto } from "../../src/adapters/crypto/server-crypto.ts";
import { createWebCrypto } from "../../src/adapters/crypto/web-crypto.ts";
import type { Crypto } from "../../src/nara/base/ports.ts";
import { type Ed25519Case, smallOrderCases } from "./small-order-cases.ts";
import { coverSections, testCases, vectors } from "./support.ts";

const { subtle } = globalThis.crypto;
const noble = createNobleCrypto();
const implementations: readonly Crypto[] = [
  noble,
  createNodeCrypto({ yieldToEventLoop: async () => {} }),
  createWebCrypto(subtle, noble),
  createWebCrypto(rejectingSmallOrder(), noble),
];

const checkAll = (cases: readonly Ed25519Case[]) => testCases(cases, checkVerification);

/**
 * All lists in the file have the same shape. A folder given in `VECTORS` may have additional lists.
 */
const lists = Object.entries(vectors("ed25519.json")).filter(([, data]) => Array.isArray(data));

coverSections("ed25519.json", {
  ...Object.fromEntries(lists.map(([section]) => [section, checkAll])),
  mixedOrder: checkAll,
  unreduced: checkAll,
  scalarBounds: checkAll,
});

describe("a key and an R of small order", () => {
  const cases = smallOrderCases();

  test("the cases cover all 14 encodings and both results", () => {
    expect(new Set(cases.map(({ publicKeyHex }) => publicKeyHex)).size).toBe(14);
    expect(new Set(cases.map(({ go }) => go)).size).toBe(2);
  });

  checkAll(cases);
});

async function checkVerification(vector: Ed25519Case): Promise<void> {
  const claim = {
    publicKey: hexToBytes(vector.publicKeyHex),
    message: hexToBytes(vector.messageHex),
    signature: hexToBytes(vector.signatureHex),
  };
  const results = await Promise.all(
    implementations.map((implementation) => implementation.verify([claim])),
  );
  expect(results).toEqual(implementations.map(() => [vector.go]));
}

/** Simulates a WebCrypto engine that rejects a key or an R of small order. */
function rejectingSmallOrder(): SubtleCrypto {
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
