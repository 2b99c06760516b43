/** Truncated SHA-256 digests, which serve as ids and as seeds. */
import { sha256, sha256Hex } from "#sha256";

const idDigits = 32;
const hexDigits = "0123456789abcdef";

/**
 * Returns the first 16 bytes of the SHA-256 of `text`, as 32 lower-case hex digits. This is the id
 * format of events, and of messages that carry no id (docs/reference/protocol/events-and-ledger.md
 * §3).
 */
export const hashId = (text: string): string => sha256Hex(text).slice(0, idDigits);

/** Returns whether `id` is the {@link hashId} of the text with this digest. Does not allocate. */
export function isIdOfDigest(id: string, digest: Uint8Array): boolean {
  for (let index = 0; index < idDigits; index++) {
    const byte = digest[index >> 1] ?? 0;
    const nibble = index % 2 === 0 ? byte >> 4 : byte & 15;
    if (id.charCodeAt(index) !== hexDigits.charCodeAt(nibble)) return false;
  }
  return id.length === idDigits;
}

/**
 * Returns the first 8 bytes of the SHA-256 of the concatenated parts, as an unsigned big-endian
 * integer (BE64 in docs/reference/protocol/identity.md). A nara's generated name, personality,
 * emoji badges and barrio are derived from such hashes.
 */
export function hash64(...parts: readonly Uint8Array[]): bigint {
  const digest = sha256(...parts);
  return new DataView(digest.buffer, digest.byteOffset, digest.byteLength).getBigUint64(0);
}
