/**
 * A round: a proposal of this nara, and the votes on it, one for each nara
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5, Collect; Weaknesses 3).
 */
import type { DropReason } from "../../base/drops.ts";
import type { CheckpointVote, Proposal } from "./messages.ts";

export interface Round {
  readonly proposal: Proposal;
  /**
   * Number of online neighbours whose votes can be verified. When as many trusted naras have
   * voted, the round ends.
   */
  readonly expected: number;
  /** In order of arrival. */
  votes(): readonly CheckpointVote[];
  /**
   * Counts a verified vote.
   *
   * @param publicKey of the voter. One key must not vote under two ids
   * @returns the reason if it does not count
   */
  count(vote: CheckpointVote, publicKey: string): DropReason | undefined;
}

/**
 * When a round has this many votes, only those of trusted naras still count. A checkpoint
 * contains only ten signatures (§5).
 */
const maxVotes = 500;

export function createRound(
  proposal: Proposal,
  expected: number,
  isTrusted: (name: string) => boolean,
): Round {
  const votes: CheckpointVote[] = [];
  const seen = new Set<string>();
  return {
    proposal,
    expected,
    votes: () => votes,
    count(vote, publicKey) {
      const { as_of_time, round } = proposal;
      if (vote.proposal_ts !== as_of_time || vote.round !== round) return "stale";
      // The signature covers this field, but not `proposal_ts`.
      if (vote.as_of_time !== as_of_time) return "stale";
      const marks = [`name ${vote.attester}`, `id ${vote.attester_id}`, `key ${publicKey}`];
      if (marks.some((mark) => seen.has(mark))) return "repeated_voter";
      if (votes.length >= maxVotes && !isTrusted(vote.attester)) return "rate_limited";
      for (const mark of marks) seen.add(mark);
      votes.push(vote);
      return undefined;
    },
  };
}
