/** Implements the `Random` port with the JavaScript engine's CSPRNG. */
import type { Random } from "../nara/base/ports.ts";

/** `getRandomValues` fills at most this many bytes in one call (Web Cryptography §10.1.1). */
const maxBytesPerCall = 65_536;
/** Fractions are drawn in batches, because a call costs far more than its bytes. */
const poolBytes = 512;

export function createSystemRandom(): Random {
  const bytes = (length: number): Uint8Array => {
    const all = new Uint8Array(length);
    for (let start = 0; start < length; start += maxBytesPerCall) {
      crypto.getRandomValues(all.subarray(start, start + maxBytesPerCall));
    }
    return all;
  };
  let pool: DataView = new DataView(new ArrayBuffer(0));
  let offset = 0;
  /** Uses the upper 53 bits of 8 bytes, which is the precision of a double. */
  const fraction = (): number => {
    if (offset === pool.byteLength) [pool, offset] = [new DataView(bytes(poolBytes).buffer), 0];
    offset += 8;
    return Number(pool.getBigUint64(offset - 8) >> 11n) / 2 ** 53;
  };
  return { bytes, fraction };
}
