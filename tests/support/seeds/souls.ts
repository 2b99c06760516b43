/**
 * The source of every new soul in the tests.
 *
 * 1. A soul depends only on a seed, and on how many souls were drawn from that seed before.
 * 2. No two naras of a test share the words of their names, because a page would then add their numbers. Each
 *    group has its own words, and a source skips those that it has recently used.
 */
import { createCipheriv, createHash } from "node:crypto";
import { nameFromSeed } from "../../../src/nara/identity/names.ts";
import { mintSoulWithGeneratedName } from "../../../src/nara/identity/soul.ts";
import { adjectives } from "../../../src/nara/identity/words.ts";

/**
 * Naras that are minted in different processes, and can meet: the residents of a server, the naras
 * of the test and of its pages, and those of other programs that it starts.
 */
const groups = ["residents", "visitors", "programs"] as const;
export type SoulGroup = (typeof groups)[number];

/** Half of a group's pairs of words, so that a free pair is quickly found. */
const rememberedPairs = 500;

/** Returns a function that continues an endless sequence of bytes. */
export function createByteStream(seed: string): (length: number) => Buffer<ArrayBuffer> {
  const key = createHash("sha256").update(seed).digest();
  const cipher = createCipheriv("aes-256-ctr", key, Buffer.alloc(16));
  return (length) => cipher.update(Buffer.alloc(length));
}

/** Returns a function that draws the fingerprint of a new soul. */
export function createSoulSource(seed: string, group: SoulGroup): () => Uint8Array {
  /** Oldest first. */
  const usedPairs = new Set<string>();
  const nextBytes = createByteStream(`${seed} ${group}`);
  const ownAdjectives = new Set<string | undefined>(
    adjectives.filter((_, index) => groups[index % groups.length] === group),
  );
  return (): Uint8Array => {
    for (;;) {
      const fingerprint = nextBytes(32);
      const [adjective, noun] = nameFromSeed(mintSoulWithGeneratedName(fingerprint).seed).split(
        "-",
      );
      const pair = `${adjective}-${noun}`;
      if (!ownAdjectives.has(adjective) || usedPairs.has(pair)) continue;
      usedPairs.add(pair);
      if (usedPairs.size > rememberedPairs) usedPairs.delete(usedPairs.values().next().value!);
      return fingerprint;
    }
  };
}
