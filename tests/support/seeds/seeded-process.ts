/**
 * Takes the chance out of a Node process of the tests, by replacing `crypto.getRandomValues`, from
 * which the product draws its souls, keys and choices. The runners seed their process with the title
 * of each test, and the programs that a test starts get seeds that derive from it.
 */
import { createByteStream, createSoulSource, type SoulGroup } from "./souls.ts";

/** Part of every seed. Set `TEST_SEED` to a whole number to try other souls and cases. */
export const runSeed = Number(process.env.TEST_SEED ?? 1);

/** The bundle of preload.ts, which build-if-needed.ts writes. */
export const preloadUrl = (): URL =>
  new URL("../../../node_modules/.cache/seeded-process.mjs", import.meta.url);

const systemRandom = crypto.getRandomValues.bind(crypto);
/** Outlives a test, because its server may still show that test's naras to the next one. */
const usedPairs = new Set<string>();
let current: ReturnType<typeof createSources> | undefined;

const createSources = (seed: string, group: SoulGroup) => ({
  seed,
  programs: 0,
  nextBytes: createByteStream(seed),
  nextSoul: createSoulSource(seed, group, usedPairs),
  nextResident: createSoulSource(seed, "residents", usedPairs),
});

/** @param group the group of this process's naras, other than residents */
export function seedProcess(seed: string, group: SoulGroup = "visitors"): void {
  const sources = createSources(seed, group);
  current = sources;
  crypto.getRandomValues = (array) => {
    // Keeps the platform's checks of the type and the size.
    const { buffer, byteOffset, byteLength } = systemRandom(array) as ArrayBufferView;
    const minter = byteLength === 32 ? findMinter() : undefined;
    const next = minter?.includes("Residents") ? sources.nextResident : sources.nextSoul;
    new Uint8Array(buffer, byteOffset).set(minter ? next() : sources.nextBytes(byteLength));
    return array;
  };
}

/** Lets the words of earlier naras be used again. Call it once their servers have stopped. */
export const forgetSouls = (): void => usedPairs.clear();

/** Returns the fingerprint of the test's next soul. */
export const nextFingerprint = (): Uint8Array => current!.nextSoul();

/** Replaces `randomBytes` in tests. Unlike `getRandomValues`, it has no limit. */
export const seededBytes = (length: number): Buffer<ArrayBuffer> => current!.nextBytes(length);

/** Adds what seeds a Node program. A benchmark has no seed, and its programs get none. */
export function withSeed(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  if (current === undefined) return env;
  current.programs += 1;
  return {
    ...env,
    NODE_OPTIONS: `--import=${preloadUrl()} ${env.NODE_OPTIONS ?? ""}`.trim(),
    PROGRAM_SEED: `${current.seed}, program ${current.programs}`,
  };
}

/**
 * Returns the calling function that mints a soul, such as `mintResidents`. Souls need a sequence of
 * their own, because the other draws depend on timing.
 */
const findMinter = (): string | undefined => /\bmint[A-Z]\w+/.exec(new Error().stack ?? "")?.[0];
