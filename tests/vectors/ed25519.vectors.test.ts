/**
 * All implementations of the Crypto port must accept the same signatures as Go, even on an engine
 * that refuses points of small order (docs/explanation/ed25519.md).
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
  createWebCrypto(refusingSmallOrder(), noble),
];

const checkAll = (cases: readonly Ed25519Case[]) => testCases(cases, checkVerdict);

/** All lists of the file have the same form. Another folder may have more of them than ours. */
const lists = Object.entries(vectors("ed25519.json")).filter(([, data]) => Array.isArray(data));

coverSections("ed25519.json", {
  ...Object.fromEntries(lists.map(([section]) => [section, checkAll])),
  mixedOrder: checkAll,
  unreduced: checkAll,
  scalarBounds: checkAll,
});

describe("a key and an R of small order", () => {
  const cases = smallOrderCases();

  test("the cases have all 14 encodings, and both results", () => {
    expect(new Set(cases.map(({ publicKeyHex }) => publicKeyHex)).size).toBe(14);
    expect(new Set(cases.map(({ go }) => go)).size).toBe(2);
  });

  checkAll(cases);
});

async function checkVerdict(vector: Ed25519Case): Promise<void> {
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
