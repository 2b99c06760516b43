/**
 * SHA-256 for browsers. On Node, `#sha256` is `src/adapters/crypto/sha256-node.ts` instead
 * (docs/explanation/many-events.md). Texts are hashed as UTF-8, with U+FFFD for lone surrogates.
 */
import { sha256 as noble } from "@noble/hashes/sha2.js";
import { bytesToHex } from "@noble/hashes/utils.js";
import { utf8 } from "./utf8.ts";

export { createTextHasher } from "./text-hasher.ts";

/** The digest of all parts one after the other, 32 bytes. */
export function sha256(...parts: readonly (string | Uint8Array)[]): Uint8Array {
  const hash = noble.create();
  for (const part of parts) hash.update(typeof part === "string" ? utf8(part) : part);
  return hash.digest();
}

/** The digest of a text as 64 lower-case hex digits. */
export const sha256Hex = (text: string): string => bytesToHex(noble(utf8(text)));

/**
 * Hashes texts that begin alike. Each call adds `more` to their beginning, and returns the digest of
 * that beginning followed by `end`.
 */
export function createGrowingHash(): (more: string, end: string) => Uint8Array {
  const hash = noble.create();
  return (more, end) => hash.update(utf8(more)).clone().update(utf8(end)).digest();
}
