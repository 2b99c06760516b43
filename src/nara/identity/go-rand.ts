/**
 * The first numbers of Go's math/rand, an additive lagged Fibonacci generator. Names, personalities
 * and personal flair are generated with it (docs/reference/protocol/identity.md §2).
 *
 * Go fills a register with 607 numbers. Each draw adds two of them and replaces one. A nara draws at
 * most four numbers, and the first replaced number is read only after 273 draws. So this generator
 * keeps no register, and knows only the constants for its first draws.
 */

/** The positions in the register that the first draw reads. Each later draw reads those before (§2.4). */
const firstFeed = 333;
const firstTap = 606;
/** The constants that Go mixes into the two numbers of each draw (§2.3). */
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
/** More than four, because `intn` draws again in rare cases. */
export const maxDraws = cookedPairs.length;

/** Modulus 2³¹−1 and multiplier of the generator that fills the register (§2.1, §2.2). */
const modulus = 2 ** 31 - 1;
const multiplier = 48271;
/** Used instead of a seed that is a multiple of the modulus (§2.1). */
const seedForZero = 89482311;
/** How many first results of that generator are ignored (§2.2). */
const discarded = 20;

/**
 * Each call of a method returns the next random number. After {@link maxDraws} of them it throws a
 * RangeError.
 *
 * @param seed read as a signed 64-bit number
 */
export function createGoRand(seed: bigint) {
  const fillers = fillersFrom(BigInt.asIntN(64, seed));
  let draws = 0;

  /** The number at a position of the register (§2.3). */
  const numberAt = (position: number, cooked: bigint): bigint => {
    const [high = 0, middle = 0, low = 0] = fillers.subarray(3 * position);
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
    /** 0 … 2⁶³−1. */
    int63,
    /** @param n 1 … 2³¹−1. @returns 0 … n−1. */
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
 * The numbers from which the register is filled, three for each position. 48271·x is below 2⁴⁷, so
 * JavaScript numbers are exact.
 */
function fillersFrom(seed: bigint): Float64Array {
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
