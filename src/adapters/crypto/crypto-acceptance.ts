/** Contract tests for the `Crypto` port. The test file of each implementation runs them. */
import {
  createPrivateKey,
  createPublicKey,
  sign as nodeSign,
  verify as nodeVerify,
} from "node:crypto";
import { bytesToHex, hexToBytes } from "@noble/hashes/utils.js";
import fc from "fast-check";
import { describe, expect, test } from "vitest";
import type { Crypto, SignatureClaim } from "../../nara/base/ports.ts";

const aliceSeed = new Uint8Array(32).fill(0xa1);
const bobSeed = new Uint8Array(32).fill(0xb0);
const hello = new TextEncoder().encode("hey there");

/** L, the order of the base point (RFC 8032 §5.1). */
const order = 2n ** 252n + 27742317777372353535851937790883648493n;

/**
 * Registers the contract tests for one implementation.
 * @param name identifies the implementation in the test names
 */
export function cryptoAcceptance(name: string, create: () => Crypto | Promise<Crypto>): void {
  describe(`${name} satisfies the Crypto contract`, () => {
    test("a key pair still works after its seed buffer is overwritten", async () => {
      const crypto = await create();
      const seed = aliceSeed.slice();
      const keys = crypto.keyPair(seed);
      seed.fill(0);
      expect(await crypto.verify([claimBy(keys, hello)])).toEqual([true]);
    });

    test("alice's signature is valid for her key and invalid for bob's key", async () => {
      const crypto = await create();
      const claim = claimBy(crypto.keyPair(aliceSeed), hello);
      const underBob = { ...claim, publicKey: crypto.keyPair(bobSeed).publicKey };
      expect(await crypto.verify([claim, underBob])).toEqual([true, false]);
    });

    test("an empty list of signatures gives an empty list of results", async () => {
      expect(await (await create()).verify([])).toEqual([]);
    });

    test("results are in input order, for a large batch of valid and invalid signatures", async () => {
      const crypto = await create();
      const good = claimBy(crypto.keyPair(aliceSeed), hello);
      const kinds: readonly [SignatureClaim, boolean][] = [
        [good, true],
        [{ ...good, message: new Uint8Array() }, false],
        [smallOrderClaim, true],
        [{ ...good, signature: good.signature.subarray(1) }, false],
      ];
      const mixed = Array.from({ length: 30 }, (_, round) => [
        ...kinds.slice(round % 4),
        ...kinds.slice(0, round % 4),
      ]).flat();
      expect(await crypto.verify(mixed.map(([claim]) => claim))).toEqual(
        mixed.map(([, expected]) => expected),
      );
    });

    test("keys and signatures of the wrong length are rejected", async () => {
      const crypto = await create();
      const good = claimBy(crypto.keyPair(aliceSeed), hello);
      const longer = (bytes: Uint8Array) => Uint8Array.of(...bytes, 0);
      const claims = [
        { ...good, publicKey: new Uint8Array() },
        { ...good, publicKey: good.publicKey.subarray(0, 31) },
        { ...good, publicKey: longer(good.publicKey) },
        { ...good, signature: new Uint8Array() },
        { ...good, signature: good.signature.subarray(0, 63) },
        { ...good, signature: longer(good.signature) },
      ];
      expect(await crypto.verify(claims)).toEqual(claims.map(() => false));
    });

    test("a key that is not a point on the curve is rejected", async () => {
      const crypto = await create();
      const good = claimBy(crypto.keyPair(aliceSeed), hello);
      const noPoint = new Uint8Array(32).fill(2, 0, 1);
      expect(await crypto.verify([{ ...good, publicKey: noPoint }])).toEqual([false]);
    });

    test("a non-canonical signature (S + L) is rejected", async () => {
      const crypto = await create();
      const good = claimBy(crypto.keyPair(aliceSeed), hello);
      const s = fromLittleEndian(good.signature.subarray(32)) + order;
      const signature = Uint8Array.of(...good.signature.subarray(0, 32), ...toLittleEndian(s));
      expect(signature).toHaveLength(64);
      expect(await crypto.verify([{ ...good, signature }])).toEqual([false]);
    });

    test("the key, the message and the signature may be views into a larger buffer", async () => {
      const crypto = await create();
      const { publicKey, message, signature } = claimBy(crypto.keyPair(aliceSeed), hello);
      const frame = Uint8Array.of(9, ...publicKey, ...signature, ...message, 9);
      const claim = {
        publicKey: frame.subarray(1, 33),
        signature: frame.subarray(33, 97),
        message: frame.subarray(97, -1),
      };
      expect(await crypto.verify([claim])).toEqual([true]);
    });

    test("signatures and verification results match an independent implementation", async () => {
      const crypto = await create();
      await fc.assert(
        fc.asyncProperty(
          fc.uint8Array({ minLength: 32, maxLength: 32 }),
          fc.uint8Array({ maxLength: 300 }),
          fc.constantFrom("publicKey" as const, "message" as const, "signature" as const),
          fc.nat(),
          async (seed, message, part, bit) => {
            const claim = claimBy(crypto.keyPair(seed), message);
            expect(claim.signature).toEqual(signWithNode(seed, message));
            const changed = { ...claim, [part]: flipBit(claim[part], bit) };
            expect(await crypto.verify([claim, changed])).toEqual([true, verifyWithNode(changed)]);
          },
        ),
        { numRuns: 60 },
      );
    });
  });
}

/**
 * A signature whose key and R are the identity point and whose S is 0. Go accepts it for every
 * message.
 */
const smallOrderClaim: SignatureClaim = {
  publicKey: Uint8Array.of(1, ...new Uint8Array(31)),
  message: hello,
  signature: Uint8Array.of(1, ...new Uint8Array(63)),
};

function claimBy(
  keys: { readonly publicKey: Uint8Array; sign(message: Uint8Array): Uint8Array },
  message: Uint8Array,
): SignatureClaim {
  return { publicKey: keys.publicKey, message, signature: keys.sign(message) };
}

/** Returns a copy with one bit flipped. Empty input is first extended to one byte. */
function flipBit(bytes: Uint8Array, bit: number): Uint8Array {
  const copy = bytes.length === 0 ? new Uint8Array(1) : bytes.slice();
  const index = (bit >> 3) % copy.length;
  copy[index] = (copy[index] ?? 0) ^ (1 << (bit & 7));
  return copy;
}

function fromLittleEndian(bytes: Uint8Array): bigint {
  return BigInt(`0x${bytesToHex(bytes.toReversed())}`);
}

/** Encodes the value in 32 bytes. */
function toLittleEndian(value: bigint): Uint8Array {
  return hexToBytes(value.toString(16).padStart(64, "0")).reverse();
}

/** DER prefixes of an Ed25519 seed and public key (RFC 8410 §7, §4). */
const seedPrefix = hexToBytes("302e020100300506032b657004220420");
const keyPrefix = hexToBytes("302a300506032b6570032100");

function signWithNode(seed: Uint8Array, message: Uint8Array): Uint8Array {
  const der = Buffer.concat([seedPrefix, seed]);
  const key = createPrivateKey({ key: der, format: "der", type: "pkcs8" });
  return Uint8Array.from(nodeSign(null, message, key));
}

function verifyWithNode({ publicKey, message, signature }: SignatureClaim): boolean {
  const der = Buffer.concat([keyPrefix, publicKey]);
  const key = createPublicKey({ key: der, format: "der", type: "spki" });
  return nodeVerify(null, message, key, signature);
}
