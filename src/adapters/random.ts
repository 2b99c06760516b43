/** Implements the `Random` port with the JavaScript engine's CSPRNG. */
import type { Random } from "../nara/base/ports.ts";

/** `getRandomValues` fills at most this many bytes in one call (Web Cryptography §10.1.1). */
const maxBytesPerCall = 65_536;

export function createSystemRandom(): Random {
  const bytes = (length: number): Uint8Array => {
    const all = new Uint8Array(length);
    for (let start = 0; start < length; start += maxBytesPerCall) {
      crypto.getRandomValues(all.subarray(start, start + maxBytesPerCall));
    }
    return all;
  };
  return { bytes, fraction: () => fractionOf(bytes(8)) };
}

/**
 * Converts 8 bytes to a number in [0, 1). Uses the upper 53 bits, which is the precision of a
 * double.
 */
function fractionOf(bytes: Uint8Array): number {
  const word = new DataView(bytes.buffer).getBigUint64(0);
  return Number(word >> 11n) / 2 ** 53;
}
