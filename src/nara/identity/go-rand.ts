/**
 * Reproduces the first few outputs of Go's math/rand, an additive lagged Fibonacci generator. The
 * protocol derives names, personalities and emoji badges from it. See
 * docs/reference/protocol/identity.md §2.
 *
 * Go seeds a register of 607 numbers. Each draw adds two of them and overwrites one, but an
 * overwritten number is not read again until 273 draws later. A nara draws at most four numbers per
 * seed, so this implementation stores no register and includes only the constants for the first
 * draws.
 */

/**
 * The two register indexes that the first draw reads. Both decrease by one with each draw.
 */
const firstFeed = 333;
const firstTap = 606;
/**
 * The entries of Go's `rngCooked` table that are XORed into the two numbers of each draw.
 */
const cookedPairs = [
  [0xbfb2f4d968b759c3n, 0x39a00a3a31c025c6n],
  [0x3b7fc3ad0d1cd36bn, 0x7e57a19b735ef03bn],
  [0xf11bfbb3ba3e0841n, 0x74535a96cc7adfd7n],
  [0x031089e87fbab9a7n, 0xe1de048dc78b382en],
  [0x967e3cd0f12b1c5fn, 0xa8de655829aab207n],
  [0xbd640b6140802b1en, 0xfbba1e4a59b0c60cn],
  [0x32a31118a95e425fn, 0xe5b5e9385b202824n],
  [0x08137c3380f32523n, 0xf579e080162896e9n],
] as const;
/**
 * The number of draws that are supported. It exceeds four because `intn` uses rejection sampling
 * and occasionally draws again.
 */
export const maxDraws = cookedPairs.length;

/** The modulus and multiplier of the Lehmer generator that seeds the register. */
const modulus = 2 ** 31 - 1;
const multiplier = 48271;
/** Used instead of a seed that is a multiple of the modulus. */
const seedForZero = 89482311;
/** The number of initial outputs of the Lehmer generator that are discarded. */
const discarded = 20;

/**
 * Creates a generator that matches Go's `rand.New(rand.NewSource(seed))`. Its methods throw a
 * `RangeError` after {@link maxDraws} draws.
 *
 * @param seed interpreted as a signed 64-bit integer
 */
export function createGoRand(seed: bigint) {
  const seedValues = generateSeedValues(BigInt.asIntN(64, seed));
  let draws = 0;

  /** Computes the initial value of the register at `position`. */
  const numberAt = (position: number, cooked: bigint): bigint => {
    const [high = 0, middle = 0, low = 0] = seedValues.subarray(3 * position);
    return (BigInt(high) << 40n) ^ (BigInt(middle) << 20n) ^ BigInt(low) ^ cooked;
  };
  const int63 = (): bigint => {
    const cooked = cookedPairs[draws];
    if (cooked === undefined) throw new RangeError(`more than ${maxDraws} random numbers`);
    const sum = numberAt(firstFeed - draws, cooked[0]) + numberAt(firstTap - draws, cooked[1]);
    draws += 1;
    return BigInt.asUintN(63, sum);
  };
  const int31 = () => Number(int63() >> 32n);

  return {
    /** Returns an integer in [0, 2⁶³). */
    int63,
    /** Returns an integer in [0, n). `n` must be between 1 and 2³¹−1. */
    intn(n: number): number {
      const highest = 2 ** 31 - 1 - (2 ** 31 % n);
      let drawn = int31();
      while (drawn > highest) {
        drawn = int31();
      }
      return drawn % n;
    },
  };
}

/**
 * Returns the outputs of the Lehmer generator that seed the register, three per position. The
 * product 48271·x is below 2⁴⁷, so floating-point arithmetic is exact.
 */
function generateSeedValues(seed: bigint): Float64Array {
  let x = Number(seed % BigInt(modulus));
  if (x < 0) {
    x += modulus;
  }
  if (x === 0) {
    x = seedForZero;
  }
  const all = new Float64Array(discarded + 3 * (firstTap + 1));
  for (let i = 0; i < all.length; i++) {
    x = (multiplier * x) % modulus;
    all[i] = x;
  }
  return all.subarray(discarded);
}
