/**
 * Random numbers that only depend on a seed, for reproducible tests. They must not be used for real
 * souls.
 */
import type { Random } from "../base/ports.ts";

export interface SeededRandom extends Random {
  /**
   * Creates an independent generator. It only depends on the seed and the name, and not on the
   * numbers that were drawn before. So the numbers of one nara do not depend on those of another.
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

/** The 32-bit numbers of xoshiro128** (Blackman and Vigna, prng.di.unimi.it). */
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
