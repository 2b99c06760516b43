/**
 * Ranks neighbours by how reliably they keep a note. The reference takes those with the longest
 * uptime first, and then any others (docs/reference/protocol/mesh-runtime-checkpoints.md §4). Here, it does
 * not matter what naras say about themselves, but how long this nara and its guides have seen them
 * online (docs/explanation/standing.md).
 */
import type { Random } from "../../base/ports.ts";
import { shuffled } from "../../base/shuffled.ts";
import type { LifeRecord } from "../../neighbours/life-record.ts";
import type { Acquaintance } from "../../trust/standing.ts";

/** Number of naras that should keep the note (§4). */
export const wantedConfidants = 3;

/** A neighbour that is online and can be called. */
export interface Candidate {
  readonly name: string;
  readonly id: string;
  readonly life: Pick<LifeRecord, "lastRestartS">;
  readonly acquaintance: Acquaintance;
}

/**
 * The time for which a candidate was seen online, multiplied by the share of the known time in which
 * it was online.
 */
export const reliability = ({ knownMinutes, onlineMinutes }: Acquaintance): number =>
  knownMinutes === 0 ? 0 : onlineMinutes ** 2 / knownMinutes;

/** Sorts the most reliable candidate first. */
export const byReliability = (one: Candidate, other: Candidate): number =>
  reliability(other.acquaintance) - reliability(one.acquaintance);

/** In a young network, a few minutes of difference mean nothing. */
const marginMinutes = 10;

export const isMuchMoreReliable = (one: Candidate, other: Candidate): boolean =>
  reliability(one.acquaintance) > 2 * reliability(other.acquaintance) + marginMinutes;

/**
 * Sorts the candidates in the order in which they are asked. The most reliable one comes first.
 * Then the better half follows in random order, so that not all naras choose the same few. The
 * others come last.
 */
export function rankByReliability<Nara extends Candidate>(
  candidates: readonly Nara[],
  random: Pick<Random, "fraction">,
): readonly Nara[] {
  const ranked = shuffled(candidates, random).toSorted(byReliability);
  const betterCount = Math.max(wantedConfidants, Math.ceil(ranked.length / 2));
  const [first, rest] = [ranked.slice(0, 1), ranked.slice(betterCount)];
  return [...first, ...shuffled(ranked.slice(1, betterCount), random), ...rest];
}
