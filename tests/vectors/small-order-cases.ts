/**
 * Computes Ed25519 signatures whose key and R both have a small order, and whose S is 0. Engines
 * differ most in these cases.
 *
 * The eight points of small order are the multiples of one point T. Go accepts a signature if R is
 * the reduced encoding of [S]B − [k]A. With S = 0 and A = [a]T, this is the point [−k·a mod 8]T.
 */
import { Point } from "@noble/ed25519";
import { sha512 } from "@noble/hashes/sha2.js";
import { bytesToHex, hexToBytes, utf8ToBytes } from "@noble/hashes/utils.js";

export interface Ed25519Case {
  readonly name: string;
  readonly publicKeyHex: string;
  readonly messageHex: string;
  readonly signatureHex: string;
  /** The result of crypto/ed25519.Verify in Go. */
  readonly go: boolean;
}

interface Encoding {
  readonly name: string;
  readonly hex: string;
  /** The encoded point is [multiple]T. */
  readonly multiple: bigint;
  /** Whether this is the canonical encoding, which Go itself produces. */
  readonly isReduced: boolean;
}

const { p, n: order } = Point.CURVE();
const signBit = 2n ** 255n;

/** Returns one case for each pair of encodings, used as the key and as R. */
export function smallOrderCases(message = "small order"): readonly Ed25519Case[] {
  const generator = pointOfOrderEight();
  const encodings = Array.from({ length: 8 }, (_, index) =>
    encodingsOf(generator, BigInt(index)),
  ).flat();
  const messageHex = bytesToHex(utf8ToBytes(message));
  return encodings.flatMap((key) =>
    encodings.map((r) => {
      const k = fromLittleEndian(sha512(hexToBytes(r.hex + key.hex + messageHex))) % order;
      return {
        name: `A = ${key.name}, R = ${r.name}`,
        publicKeyHex: key.hex,
        messageHex,
        signatureHex: r.hex + toLittleEndianHex(0n),
        go: r.isReduced && (r.multiple + k * key.multiple) % 8n === 0n,
      };
    }),
  );
}

/**
 * Finds a point of order 8. [L]P has small order for every point P, so this tries points until one
 * yields order 8.
 */
function pointOfOrderEight(): Point {
  for (let y = 2n; ; y++) {
    const point = pointWith(y);
    const small = point?.multiplyUnsafe(order - 1n).add(point);
    if (small !== undefined && !small.double().double().is0()) return small;
  }
}

function pointWith(y: bigint): Point | undefined {
  try {
    return Point.fromHex(toLittleEndianHex(y));
  } catch {
    return undefined;
  }
}

/**
 * Returns every encoding of a point that Go decodes, including y + p if it fits into 255 bits, and
 * x = 0 with the sign bit set.
 */
function encodingsOf(generator: Point, multiple: bigint): readonly Encoding[] {
  const { x, y } = generator.multiplyUnsafe(multiple).toAffine();
  const ys = y + p < signBit ? [y, y + p] : [y];
  const signs = x === 0n ? [0n, 1n] : [x % 2n];
  return ys.flatMap((written) =>
    signs.map((sign) => ({
      name: `${multiple}T (${written === y ? "y" : "y+p"}, sign ${sign})`,
      hex: toLittleEndianHex(written + sign * signBit),
      multiple,
      isReduced: written === y && sign === x % 2n,
    })),
  );
}

const fromLittleEndian = (bytes: Uint8Array): bigint =>
  BigInt(`0x${bytesToHex(bytes.toReversed())}`);

const toLittleEndianHex = (value: bigint): string =>
  bytesToHex(hexToBytes(value.toString(16).padStart(64, "0")).reverse());
