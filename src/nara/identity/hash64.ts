/** The hash from which names, gems, personalities and barrios are computed. */
import { sha256 } from "#sha256";

/**
 * The first 8 bytes of the SHA-256 of all parts, as an unsigned big-endian number (BE64 in
 * docs/reference/protocol/identity.md).
 */
export function hash64(...parts: readonly Uint8Array[]): bigint {
  const digest = sha256(...parts);
  return new DataView(digest.buffer, digest.byteOffset, digest.byteLength).getBigUint64(0);
}
