/**
 * The Node implementation of `#sha256`. The portable implementation, `src/nara/codec/sha256.ts`,
 * exports the same functions and documents them.
 *
 * Digests are read as binary strings and then copied. Reading them as a `Buffer` would allocate
 * off-heap memory each time, which doubles the cost of a hash.
 */
import { createHash, hash } from "node:crypto";
import type { TextHasher } from "../../nara/codec/sha256.ts";

const digestBytes = 32;

export function sha256(...parts: readonly (string | Uint8Array)[]): Uint8Array {
  const digest = new Uint8Array(digestBytes);
  const [only] = parts;
  if (only !== undefined && parts.length === 1) {
    return copyDigest(digest, hash("sha256", only, "binary"));
  }
  const hasher = createHash("sha256");
  for (const part of parts) hasher.update(part);
  return copyDigest(digest, hasher.digest("binary"));
}

export const sha256Hex = (text: string): string => hash("sha256", text, "hex");

export function createGrowingHash(): (more: string, end: string) => Uint8Array {
  const prefixHash = createHash("sha256");
  return (more, end) =>
    copyDigest(
      new Uint8Array(digestBytes),
      prefixHash.update(more).copy().update(end).digest("binary"),
    );
}

export function createTextHasher(): TextHasher {
  const digest = new Uint8Array(digestBytes);
  return (text) => copyDigest(digest, hash("sha256", text, "binary"));
}

/**
 * Copies a digest into `out`, and returns `out`.
 * @param digest a binary string, with one character per byte
 */
function copyDigest(out: Uint8Array, digest: string): Uint8Array {
  for (let index = 0; index < digest.length; index++) out[index] = digest.charCodeAt(index);
  return out;
}
