/**
 * SHA-256 for browsers. On Node, the import `#sha256` resolves to
 * src/adapters/crypto/sha256-node.ts instead (docs/explanation/many-events.md). Strings are hashed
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

/**
 * An allocation-free SHA-256 for short strings (FIPS 180-4 §6.2). Hashing dominates the cost of
 * ingesting an event, and this hasher is twice as fast as @noble/hashes. Long strings are still
 * passed to @noble/hashes.
 */
export interface TextHasher {
  /** Returns the digest in a new 32-byte array. */
  digest(text: string): Uint8Array<ArrayBuffer>;
  /** Writes the digest to the 32 bytes of `out`. */
  digestInto(text: string, out: Uint8Array): void;
  /** Returns whether the first 16 bytes of the digest equal `hex` (32 lower-case hex digits). */
  digestStartsWith(text: string, hex: string): boolean;
}

/** Maximum length of a short string, in UTF-16 code units. Each unit takes at most three bytes. */
const shortUnits = 320;
/** Buffer size that fits a short string and its padding. */
const shortBytes = 1024;
/** Minimum padding: the byte 0x80, plus the message length as a 64-bit integer. */
const paddingBytes = 9;
const blockBytes = 64;
const blockWords = 16;

export function createTextHasher(): TextHasher {
  const bytes = new Uint8Array(shortBytes);
  // Used to read big-endian words from the buffer.
  const view = new DataView(bytes.buffer);
  const words = new Int32Array(64);
  const state = new Int32Array(8);

  /** Hashes `text` into `state`. Returns false without hashing if the text is too long. */
  const hashShortText = (text: string): boolean => {
    if (text.length > shortUnits) return false;
    const length = utf8Into(text, bytes);
    const end = Math.ceil((length + paddingBytes) / blockBytes) * blockBytes;
    bytes.fill(0, length, end);
    bytes[length] = 0x80;
    bytes[end - 2] = length >> 5;
    bytes[end - 1] = length << 3;
    for (let word = 0; word < state.length; word++) state[word] = initialState[word] ?? 0;
    for (let block = 0; block < end; block += blockBytes) {
      for (let word = 0, index = block; word < blockWords; word++, index += 4) {
        words[word] = view.getInt32(index);
      }
      compress(state, words);
    }
    return true;
  };

  const digestInto = (text: string, out: Uint8Array): void => {
    if (!hashShortText(text)) {
      out.set(sha256(text));
      return;
    }
    for (let word = 0; word < state.length; word++) {
      const value = state[word] ?? 0;
      out[4 * word] = value >>> 24;
      out[4 * word + 1] = value >>> 16;
      out[4 * word + 2] = value >>> 8;
      out[4 * word + 3] = value;
    }
  };

  return {
    digest(text) {
      const digest = new Uint8Array(32);
      digestInto(text, digest);
      return digest;
    },
    digestInto,
    digestStartsWith(text, hex) {
      if (!hashShortText(text)) return bytesToHex(sha256(text).subarray(0, 16)) === hex;
      if (hex.length !== 32) return false;
      for (let index = 0; index < 32; index++) {
        const digit = ((state[index >> 3] ?? 0) >>> (28 - 4 * (index & 7))) & 15;
        if (hex.charCodeAt(index) !== hexDigits[digit]) return false;
      }
      return true;
    },
  };
}

const hexDigits: readonly number[] = [..."0123456789abcdef"].map((digit) => digit.charCodeAt(0));

/** The first 64 primes, which range from 2 to 311. */
const primes = Array.from({ length: 310 }, (_, index) => index + 2).filter((number, _, all) =>
  all.every((divisor) => divisor >= number || number % divisor !== 0),
);
/** Returns the first 32 bits of the fractional part of `root`. */
const fractionOf = (root: number): number => (root % 1) * 2 ** 32;
/** The initial hash value, derived from the square roots of the first 8 primes (§5.3.3). */
const initialState = Int32Array.from(primes.slice(0, 8), (prime) => fractionOf(Math.sqrt(prime)));
/** The 64 round constants, derived from the cube roots of the primes (§4.2.2). */
const roundConstants = Int32Array.from(primes, (prime) => fractionOf(Math.cbrt(prime)));

/**
 * Compresses one block into `state`. The first 16 words of the message schedule `w` hold the block
 * (§6.2.2).
 */
function compress(state: Int32Array, w: Int32Array): void {
  for (let t = blockWords; t < 64; t++) {
    const x = w[t - 15] ?? 0;
    const y = w[t - 2] ?? 0;
    const sigma0 = ((x >>> 7) | (x << 25)) ^ ((x >>> 18) | (x << 14)) ^ (x >>> 3);
    const sigma1 = ((y >>> 17) | (y << 15)) ^ ((y >>> 19) | (y << 13)) ^ (y >>> 10);
    w[t] = (sigma1 + (w[t - 7] ?? 0) + sigma0 + (w[t - 16] ?? 0)) | 0;
  }
  let a = state[0] ?? 0;
  let b = state[1] ?? 0;
  let c = state[2] ?? 0;
  let d = state[3] ?? 0;
  let e = state[4] ?? 0;
  let f = state[5] ?? 0;
  let g = state[6] ?? 0;
  let h = state[7] ?? 0;
  for (let t = 0; t < 64; t++) {
    const sum1 = ((e >>> 6) | (e << 26)) ^ ((e >>> 11) | (e << 21)) ^ ((e >>> 25) | (e << 7));
    const choice = g ^ (e & (f ^ g));
    const t1 = (h + sum1 + choice + (roundConstants[t] ?? 0) + (w[t] ?? 0)) | 0;
    const sum0 = ((a >>> 2) | (a << 30)) ^ ((a >>> 13) | (a << 19)) ^ ((a >>> 22) | (a << 10));
    const majority = (a & b) ^ (c & (a ^ b));
    h = g;
    g = f;
    f = e;
    e = (d + t1) | 0;
    d = c;
    c = b;
    b = a;
    a = (t1 + sum0 + majority) | 0;
  }
  state[0] = (state[0] ?? 0) + a;
  state[1] = (state[1] ?? 0) + b;
  state[2] = (state[2] ?? 0) + c;
  state[3] = (state[3] ?? 0) + d;
  state[4] = (state[4] ?? 0) + e;
  state[5] = (state[5] ?? 0) + f;
  state[6] = (state[6] ?? 0) + g;
  state[7] = (state[7] ?? 0) + h;
}
