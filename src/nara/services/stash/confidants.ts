/**
 * Ranks neighbours by how reliably they keep a note. The reference takes those with the longest
 * uptime first, and then any others (docs/reference/protocol/mesh-runtime-checkpoints.md §4). Here, it does
 * not matter what naras say about themselves, but how long this nara and its guides have seen them
 * online (docs/explanation/trust-and-life.md).
 */

/** Number of naras that should keep the note (§4). */
export const wantedConfidants = 3;

/** A neighbour that is online and can be called. */
export interface Candidate {
  readonly name: string;
  readonly id: string;
  readonly onlineMinutes: number;
}

export interface RankedCandidate extends Candidate {
  /** A random number that it keeps, so that its rank does not change by chance. */
  readonly lot: number;
}

/** Sorts the most reliable candidate first. */
export const byReliability = (one: RankedCandidate, other: RankedCandidate): number =>
  other.onlineMinutes - one.onlineMinutes || one.lot - other.lot;

/** In a young network, a few minutes of difference mean nothing. */
const marginMinutes = 10;

export const isMuchMoreReliable = (one: Candidate, other: Candidate): boolean =>
  one.onlineMinutes > 2 * other.onlineMinutes + marginMinutes;

/**
 * Sorts the candidates in the order in which they are asked. The most reliable one comes first.
 * Then the better half follows in random order, so that not all naras choose the same few. The
 * others come last.
 */
export function rankByReliability<Nara extends RankedCandidate>(
  candidates: readonly Nara[],
): readonly Nara[] {
  const ranked = candidates.toSorted(byReliability);
  const betterCount = Math.max(wantedConfidants, Math.ceil(ranked.length / 2));
  const [first, rest] = [ranked.slice(0, 1), ranked.slice(betterCount)];
  return [
    ...first,
    ...ranked.slice(1, betterCount).sort((one, other) => one.lot - other.lot),
    ...rest,
  ];
}
