/**
 * Takes the chance out of a Node process of the tests, by replacing `crypto.getRandomValues`, from
 * which the product draws its souls, keys and choices. The runners seed their process with the title
 * of each test, and the programs that a test starts get seeds that derive from it.
 */
import { AsyncLocalStorage } from "node:async_hooks";
import { createByteStream, createSoulSource, type SoulGroup } from "./souls.ts";

/** Part of every seed. Set `TEST_SEED` to a whole number to try other souls and cases. */
export const runSeed = Number(process.env.TEST_SEED ?? 1);

/** The bundle of preload.ts, which global-setup.ts writes. */
export const preloadUrl = (): URL =>
  new URL("../../../node_modules/.cache/seeded-process.mjs", import.meta.url);

const createSources = (seed: string, group: SoulGroup) => ({
  seed,
  programs: 0,
  nextBytes: createByteStream(seed),
  nextSoul: createSoulSource(seed, group),
  nextResident: createSoulSource(seed, "residents"),
});
type Sources = ReturnType<typeof createSources>;

const systemRandom = crypto.getRandomValues.bind(crypto);
const ofConcurrentTest = new AsyncLocalStorage<Sources>();
let ofProcess: Sources | undefined;
const currentSources = (): Sources => ofConcurrentTest.getStore() ?? ofProcess!;

/** @param group the group of this process's naras, other than residents */
export function seedProcess(seed: string, group: SoulGroup = "visitors"): void {
  // Its hooks slow down every promise.
  ofConcurrentTest.disable();
  ofProcess = createSources(seed, group);
  crypto.getRandomValues = (array) => {
    const { nextBytes, nextSoul, nextResident } = currentSources();
    // Keeps the platform's checks of the type and the size.
    const { buffer, byteOffset, byteLength } = systemRandom(array) as ArrayBufferView;
    const minter = byteLength === 32 ? findMinter() : undefined;
    const next = minter?.includes("Residents") ? nextResident : nextSoul;
    new Uint8Array(buffer, byteOffset).set(minter ? next() : nextBytes(byteLength));
    return array;
  };
}

/** Gives a seed of its own to a test that runs at the same time as others. */
export const runSeeded = (seed: string, test: () => Promise<void>): Promise<void> =>
  ofConcurrentTest.run(createSources(seed, "visitors"), test);

/** Returns the fingerprint of the test's next soul. */
export const nextFingerprint = (): Uint8Array => currentSources().nextSoul();

/** Replaces `randomBytes` in tests. Unlike `getRandomValues`, it has no limit. */
export const seededBytes = (length: number): Buffer<ArrayBuffer> =>
  currentSources().nextBytes(length);

/** Adds what seeds a Node program. A benchmark has no seed, and its programs get none. */
export function withSeed(env: NodeJS.ProcessEnv): NodeJS.ProcessEnv {
  if (ofProcess === undefined) return env;
  const sources = currentSources();
  sources.programs += 1;
  return {
    ...env,
    NODE_OPTIONS: `--import=${preloadUrl()} ${env.NODE_OPTIONS ?? ""}`.trim(),
    PROGRAM_SEED: `${sources.seed}, program ${sources.programs}`,
  };
}

/**
 * Returns the calling function that mints a soul, such as `mintResidents`. Souls need a sequence of
 * their own, because the other draws depend on timing. tests/server/seeds.test.ts fails if these
 * functions get other names.
 */
const findMinter = (): string | undefined => /\bmint[A-Z]\w+/.exec(new Error().stack ?? "")?.[0];
