/**
 * SHA-256 on Node, imported as `#sha256`. `src/nara/codec/sha256.ts` has the same functions and
 * describes them. Digests are read as text, because Node allocates memory outside of the heap for
 * each digest array, which takes as much time again.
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
  const whole = createHash("sha256");
  for (const part of parts) whole.update(part);
  return copyDigest(digest, whole.digest("binary"));
}

export const sha256Hex = (text: string): string => hash("sha256", text, "hex");

export function createGrowingHash(): (more: string, end: string) => Uint8Array {
  const beginning = createHash("sha256");
  return (more, end) =>
    copyDigest(
      new Uint8Array(digestBytes),
      beginning.update(more).copy().update(end).digest("binary"),
    );
}

export const createTextHasher = (): TextHasher => ({
  digest: (text) => copyDigest(new Uint8Array(digestBytes), hash("sha256", text, "binary")),
  digestInto: (text, out) => void copyDigest(out, hash("sha256", text, "binary")),
  digestStartsWith: (text, hex) => hash("sha256", text, "hex").slice(0, 32) === hex,
});

/** @param digest has one character for each byte. */
function copyDigest<Bytes extends Uint8Array>(out: Bytes, digest: string): Bytes {
  for (let at = 0; at < digest.length; at++) out[at] = digest.charCodeAt(at);
  return out;
}
