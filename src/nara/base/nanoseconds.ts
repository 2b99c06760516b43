/** Converts times and durations from and to nanoseconds. Divisions round towards zero. */

export const nsPerS = 1_000_000_000n;

export const secondsOf = (ns: bigint): number => Number(ns / nsPerS);

export const msOf = (ns: bigint): number => Number(ns / 1_000_000n);

/** Seconds are a bigint, as in the payloads of events. */
export const nsOfS = (seconds: bigint): bigint => seconds * nsPerS;

/** @param ms a whole number */
export const nsOfMs = (ms: number): bigint => BigInt(ms) * 1_000_000n;
