/** Truncated SHA-256 digests, which serve as ids and as seeds. */
import { sha256, sha256Hex } from "#sha256";

/**
 * The id of an event, or of a message without an id of its own: the first 16 bytes of a text's SHA-256,
 * as 32 lower-case hex digits (docs/reference/protocol/events-and-ledger.md §3).
 */
export const hashId = (text: string): string => sha256Hex(text).slice(0, 32);

/**
 * The hash from which names, gems, personalities and barrios are computed.
 *
 * The first 8 bytes of the SHA-256 of all parts, as an unsigned big-endian number (BE64 in
 * docs/reference/protocol/identity.md).
 */
export function hash64(...parts: readonly Uint8Array[]): bigint {
  const digest = sha256(...parts);
  return new DataView(digest.buffer, digest.byteOffset, digest.byteLength).getBigUint64(0);
}
