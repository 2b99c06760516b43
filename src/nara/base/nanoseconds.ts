/** Converts times and durations to and from nanoseconds. Division truncates towards zero. */

export const nsPerS = 1_000_000_000n;

export const secondsOf = (ns: bigint): number => Number(ns / nsPerS);

export const msOf = (ns: bigint): number => Number(ns / 1_000_000n);

/**
 * Converts seconds to nanoseconds. Takes a bigint, because event payloads store seconds as int64.
 */
export const nsOfS = (seconds: bigint): bigint => seconds * nsPerS;

/** Converts milliseconds to nanoseconds. Throws a `RangeError` unless `ms` is an integer. */
export const nsOfMs = (ms: number): bigint => BigInt(ms) * 1_000_000n;
