/**
 * A seeded pseudorandom generator for reproducible tests. It is not cryptographically secure, so
 * never use it for real souls.
 */
import type { Random } from "../nara/base/ports.ts";

export interface SeededRandom extends Random {
  /**
   * Creates an independent generator from the seed and `name`. Earlier draws do not affect it, so
   * each simulated nara can have its own reproducible sequence.
   */
  fork(name: string): SeededRandom;
}

export function createSeededRandom(seed: number | string): SeededRandom {
  const nextWord = xoshiro(String(seed));
  return {
    bytes: (length) => Uint8Array.from({ length }, () => nextWord() >>> 24),
    fraction: () => ((nextWord() >>> 5) * 2 ** 26 + (nextWord() >>> 6)) / 2 ** 53,
    fork: (name) => createSeededRandom(`${seed}/${name}`),
  };
}

/** Returns a xoshiro128** generator of 32-bit words (Blackman and Vigna, prng.di.unimi.it). */
function xoshiro(seed: string): () => number {
  let [a, b, c, d] = seedWords(seed);
  return () => {
    const word = Math.imul(rotateLeft(Math.imul(b, 5), 7), 9) >>> 0;
    const shifted = b << 9;
    c ^= a;
    d ^= b;
    b ^= c;
    a ^= d;
    c ^= shifted;
    d = rotateLeft(d, 11);
    return word;
  };
}

type GeneratorState = [number, number, number, number];

/** Hashes the text with FNV-1a, and derives four different words with SplitMix32. */
function seedWords(seed: string): GeneratorState {
  let hash = 0x811c9dc5;
  for (const byte of new TextEncoder().encode(seed)) {
    hash = Math.imul(hash ^ byte, 0x01000193);
  }
  const word = () => {
    hash = (hash + 0x9e3779b9) | 0;
    const mixed = Math.imul(hash ^ (hash >>> 16), 0x21f0aaad);
    const again = Math.imul(mixed ^ (mixed >>> 15), 0x735a2d97);
    return again ^ (again >>> 15);
  };
  return [word(), word(), word(), word()];
}

function rotateLeft(word: number, bits: number): number {
  return (word << bits) | (word >>> (32 - bits));
}
