/**
 * SHA-256 for browsers. On Node, the import `#sha256` resolves to
 * src/adapters/crypto/sha256-node.ts instead. Strings are hashed
 * as UTF-8, with U+FFFD for lone surrogates.
 */
import { sha256 as noble } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { utf8, utf8Into } from "./utf8.ts";

/** Returns the 32-byte digest of the concatenated parts. */
export function sha256(...parts: readonly (string | Uint8Array)[]): Uint8Array {
  const hash = noble.create();
  for (const part of parts) hash.update(typeof part === "string" ? utf8(part) : part);
  return hash.digest();
}

/** Returns the digest of a string as 64 lower-case hex digits. */
export const sha256Hex = (text: string): string => bytesToHex(noble(utf8(text)));

/**
 * Creates an incremental hasher for strings that share a growing prefix. Each call appends `more`
 * to the prefix, and returns the digest of the prefix followed by `end`.
 */
export function createGrowingHash(): (more: string, end: string) => Uint8Array {
  const hash = noble.create();
  return (more, end) => hash.update(utf8(more)).clone().update(utf8(end)).digest();
}

/** Hashes a string. The next call overwrites the returned 32-byte digest. */
export type TextHasher = (text: string) => Uint8Array;

/** The length of the longest string that fits the hasher's buffer, in UTF-16 code units. */
const bufferUnits = 512;

/**
 * Creates a hasher for many short strings. It reuses its buffers, because allocating
 * them takes longer than hashing an event.
 */
export function createTextHasher(): TextHasher {
  const buffer = new Uint8Array(3 * bufferUnits);
  const digest = new Uint8Array(noble.outputLen);
  return (text) => {
    const bytes =
      text.length > bufferUnits ? utf8(text) : buffer.subarray(0, utf8Into(text, buffer));
    noble.create().update(bytes).digestInto(digest);
    return digest;
  };
}
