/**
 * Implements the `Crypto` port (Ed25519) in pure JavaScript with the noble library. It is the
 * fallback for insecure contexts and for engines whose WebCrypto lacks Ed25519.
 *
 * Verification must accept exactly the same signatures as Go's `crypto/ed25519`, which other naras
 * use.
 */
import { getPublicKey, hashes, Point, sign } from "@noble/ed25519";
import { sha512 } from "@noble/hashes/sha2.js";
import { bytesToHex, concatBytes, hexToBytes } from "@noble/hashes/utils.js";
import type { Clock, Crypto, KeyPair, SignatureClaim } from "../../nara/base/ports.ts";

/**
 * Creates the noble implementation.
 *
 * @param clock used to yield to the event loop between verifications. Without a clock, as in tests
 *   with virtual time, a batch is verified without yielding.
 */
export function createNobleCrypto(clock?: Pick<Clock, "yieldToEventLoop">): Crypto {
  // noble needs this global hook to sign synchronously. SHA-512 is a pure function, so the global
  // does not share state between the naras of a process.
  hashes.sha512 = sha512;
  return {
    keyPair,
    async verify(claims) {
      const results: boolean[] = [];
      for (const claim of claims) {
        await clock?.yieldToEventLoop();
        results.push(isValid(claim));
      }
      return results;
    },
  };
}

function keyPair(seed: Uint8Array): KeyPair {
  const secret = Uint8Array.from(seed);
  return {
    publicKey: getPublicKey(secret),
    sign: (message) => sign(message, secret),
  };
}

/**
 * Verifies a signature as Go does, by RFC 8032 §5.1.7 without the cofactor: the bytes of R must
 * equal the encoding of [S]B − [k]A. noble's own `verify` is cofactored in both of its modes, and
 * would accept signatures that Go rejects.
 */
function isValid(claim: SignatureClaim): boolean {
  if (!isWellFormed(claim)) {
    return false;
  }
  const { publicKey, message, signature } = claim;
  const keyPoint = decodePoint(publicKey);
  if (keyPoint === undefined) {
    return false;
  }
  const r = pointOf(signature);
  const s = fromLittleEndian(scalarOf(signature));
  const k = fromLittleEndian(sha512(concatBytes(r, publicKey, message))) % Point.CURVE().n;
  const expected = Point.BASE.multiplyUnsafe(s).subtract(keyPoint.multiplyUnsafe(k)).toBytes();
  return expected.every((byte, index) => byte === r[index]);
}

/**
 * Decodes a point leniently, as Go does: y may be unreduced, and x = 0 may have the sign bit set
 * (ZIP 215).
 */
function decodePoint(encoding: Uint8Array): Point | undefined {
  try {
    return Point.fromBytes(encoding, true);
  } catch {
    return undefined;
  }
}

function fromLittleEndian(bytes: Uint8Array): bigint {
  return BigInt(`0x${bytesToHex(bytes.toReversed())}`);
}

// ── Encoding checks, which need no curve arithmetic (RFC 8032 §5.1) ──

/**
 * The length of a seed, of a public key, and of each half of a signature (RFC 8032 §5.1.5, §5.1.6).
 */
const encodingBytes = 32;

const littleEndian = (value: bigint): Uint8Array =>
  hexToBytes(value.toString(16).padStart(2 * encodingBytes, "0")).reverse();

const curve = Point.CURVE();

/** L, the order of the base point (RFC 8032 §5.1). */
const orderBytes = littleEndian(curve.n);

const orderEightY = 0x05fc536d880238b13933c6d305acdfd5f098eff289f4c345b027b2c28f95e826n;
/** The y coordinates of the four points of order 8, without the sign of x. */
const orderEightYs = [orderEightY, curve.p - orderEightY].map(littleEndian);

/** Returns R, the encoded point in the first half of a signature. */
const pointOf = (signature: Uint8Array): Uint8Array => signature.subarray(0, encodingBytes);

/** Returns S, the little-endian scalar in the second half of a signature. */
const scalarOf = (signature: Uint8Array): Uint8Array => signature.subarray(encodingBytes);

/**
 * Returns whether the key and the signature have the right lengths and S < L. Go rejects any other
 * input without further checks.
 */
export function isWellFormed({ publicKey, signature }: SignatureClaim): boolean {
  return (
    publicKey.length === encodingBytes &&
    signature.length === 2 * encodingBytes &&
    isReduced(signature)
  );
}

/**
 * Returns whether the encoded point is a corner case on which Ed25519 implementations disagree: a
 * point of small order (1, 2, 4 or 8), or one whose y is not reduced modulo p = 2²⁵⁵ − 19.
 * Correctly generated keys and signatures never contain such points.
 *
 * The encoding of x = 0 with the sign bit set needs no separate check. It occurs only at y = ±1,
 * and those points have small order.
 *
 * @param encoding only the first 32 bytes are read, so pass a whole signature to check its R
 */
export function isCornerCase(encoding: Uint8Array): boolean {
  const last = (encoding[encodingBytes - 1] ?? 0) & 0x7f;
  if (last === 0x00) {
    return middleBytesEqual(encoding, 0x00) && (encoding[0] ?? 0) <= 1;
  }
  if (last === 0x7f) {
    return middleBytesEqual(encoding, 0xff) && (encoding[0] ?? 0) >= 0xec;
  }
  for (const y of orderEightYs) {
    const isSame = (byte: number, index: number): boolean =>
      byte === (index === encodingBytes - 1 ? last : encoding[index]);
    if (y[0] === encoding[0] && y.every(isSame)) return true;
  }
  return false;
}

/** Returns whether S < L. Compares in place, because this check runs for every signature. */
function isReduced(signature: Uint8Array): boolean {
  for (let index = encodingBytes - 1; index >= 0; index--) {
    const byte = signature[encodingBytes + index] ?? 0;
    const bound = orderBytes[index] ?? 0;
    if (byte !== bound) return byte < bound;
  }
  return false;
}

function middleBytesEqual(encoding: Uint8Array, value: number): boolean {
  return encoding.subarray(1, encodingBytes - 1).every((byte) => byte === value);
}
