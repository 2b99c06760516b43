/**
 * Ed25519 in plain TypeScript, for insecure contexts and old engines, where WebCrypto does not have
 * it.
 */
import { getPublicKey, hashes, Point, sign } from "@noble/ed25519";
import { sha512 } from "@noble/hashes/sha2.js";
import { bytesToHex, concatBytes, hexToBytes } from "@noble/hashes/utils.js";
import type { Clock, Crypto, KeyPair, SignatureClaim } from "../../nara/base/ports.ts";

/**
 * @param clock lets other work run between verifications. Without it, as in tests with virtual
 *   time, all of them run at the same time.
 */
export function createNobleCrypto(clock?: Pick<Clock, "yieldToEventLoop">): Crypto {
  // `noble` can only sign synchronously if this global variable contains SHA-512. It is the same
  // pure function for all naras of the process, so they share no state.
  hashes.sha512 = sha512;
  return {
    keyPair,
    async verify(claims) {
      const verdicts: boolean[] = [];
      for (const claim of claims) {
        await clock?.yieldToEventLoop();
        verdicts.push(isValid(claim));
      }
      return verdicts;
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
 * Gives the same result as Go. The `verify` of `noble` multiplies by the cofactor in both of its
 * modes, and so accepts signatures that Go refuses. This is RFC 8032 §5.1.7 without the cofactor:
 * R, as bytes, must be [S]B − [k]A.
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
  return expected.every((byte, at) => byte === r[at]);
}

/** Like Go, accepts an unreduced y and an x of zero with the sign bit (ZIP 215 decoding). */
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

// ── Checks of the encoding before any arithmetic (RFC 8032 §5.1; docs/explanation/ed25519.md)

/** Bytes of a seed, a public key, and of each half of a signature (RFC 8032 §5.1.5, §5.1.6). */
const encodingBytes = 32;

const littleEndian = (value: bigint): Uint8Array =>
  hexToBytes(value.toString(16).padStart(2 * encodingBytes, "0")).reverse();

const curve = Point.CURVE();

/** L, the order of the base point (RFC 8032 §5.1). */
const orderBytes = littleEndian(curve.n);

const orderEightY = 0x05fc536d880238b13933c6d305acdfd5f098eff289f4c345b027b2c28f95e826n;
/** The y coordinates of the four points of order 8, without the sign of x. */
const orderEightYs = [orderEightY, curve.p - orderEightY].map(littleEndian);

/** The first half of a signature: an encoded point. */
const pointOf = (signature: Uint8Array): Uint8Array => signature.subarray(0, encodingBytes);

/** The second half of a signature: a scalar, little-endian. */
const scalarOf = (signature: Uint8Array): Uint8Array => signature.subarray(encodingBytes);

/**
 * Whether the key and the signature have the right length and S < L. Go refuses all others without
 * further checks.
 */
export function isWellFormed({ publicKey, signature }: SignatureClaim): boolean {
  return (
    publicKey.length === encodingBytes &&
    signature.length === 2 * encodingBytes &&
    isReduced(signature)
  );
}

/**
 * Whether the encoding is a point of order 1, 2, 4 or 8, or its y is not reduced modulo p = 2²⁵⁵ −
 * 19. No honest key or signature contains such a point. An x of zero with the sign bit set occurs
 * only at y = ±1, which are among these points.
 *
 * @param encoding only the first 32 bytes are read, so a signature can be given for its point.
 */
export function isCornerCase(encoding: Uint8Array): boolean {
  const last = (encoding[encodingBytes - 1] ?? 0) & 0x7f;
  if (last === 0x00) {
    return middleIs(encoding, 0x00) && (encoding[0] ?? 0) <= 1;
  }
  if (last === 0x7f) {
    return middleIs(encoding, 0xff) && (encoding[0] ?? 0) >= 0xec;
  }
  for (const y of orderEightYs) {
    const isSame = (byte: number, at: number): boolean =>
      byte === (at === encodingBytes - 1 ? last : encoding[at]);
    if (y[0] === encoding[0] && y.every(isSame)) return true;
  }
  return false;
}

/**
 * Whether S < L. It reads the signature without copying, because every signature is checked here.
 */
function isReduced(signature: Uint8Array): boolean {
  for (let at = encodingBytes - 1; at >= 0; at--) {
    const byte = signature[encodingBytes + at] ?? 0;
    const bound = orderBytes[at] ?? 0;
    if (byte !== bound) return byte < bound;
  }
  return false;
}

function middleIs(encoding: Uint8Array, value: number): boolean {
  return encoding.subarray(1, encodingBytes - 1).every((byte) => byte === value);
}
