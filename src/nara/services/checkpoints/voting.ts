/**
 * The rules of a vote: how a nara votes on a proposal, which votes count in a round, and what they
 * agree on (docs/reference/protocol/mesh-runtime-checkpoints.md §5: Vote, Consensus, Round 2). Only the signed
 * part of a vote counts, so the unsigned field `approved` is ignored.
 */

import type { DropReason } from "../../base/drops.ts";
import { canonicalBase64 } from "../../codec/base64.ts";
import { type CheckpointPayload, voterTolerance } from "../../events/checkpoint.ts";
import {
  type Attestation,
  attestationVersion,
  type CheckpointVote,
  type Figures,
  type Proposal,
  toCheckpoint,
  toFigures,
  toObservation,
} from "./messages.ts";

export interface VoterKnowledge {
  readonly me: { readonly name: string; readonly id: string };
  readonly figures: Figures;
}

/** The vote, without its signature. It has the proposed figures if they are close to the known ones, else the known ones. */
export function voteOn(proposal: Proposal, { me, figures }: VoterKnowledge): CheckpointVote {
  const proposed = toFigures(proposal);
  const approved = figureNames.every((name) =>
    isNear(proposed[name], figures[name], voterTolerance[name]),
  );
  return {
    version: attestationVersion,
    subject: proposal.subject,
    subject_id: proposal.subject_id,
    observation: toObservation(approved ? proposed : figures),
    attester: me.name,
    attester_id: me.id,
    // A Go proposer puts all approving votes under its own id, where a vote that names another one is invalid.
    last_seen_checkpoint_id: proposal.last_seen_checkpoint_id,
    as_of_time: proposal.as_of_time,
    signature: "",
    proposal_ts: proposal.as_of_time,
    round: proposal.round,
    approved,
  };
}

const figureNames = ["restarts", "totalUptimeS", "startTimeS"] as const;

/** Number of votes of others that must agree (§5). */
export const votesNeeded = 5;
/** Largest number of signatures in a checkpoint, the proposer's included (§5). */
const maxSignatures = 10;

/**
 * The checkpoint that at least five voters have signed; undefined if there is none. The proposer's
 * signature comes first, if the proposer signed the same. Naras keep checkpoints for a long
 * time, so a checkpoint must have a start time.
 *
 * @param votes verified votes on this proposal, one for each voter
 * @param uptimeOf finds the uptime of a voter by name. The votes with the longest uptimes are kept
 */
export function findAgreement(
  proposal: Proposal,
  votes: readonly Attestation[],
  uptimeOf: (name: string) => bigint,
): CheckpointPayload | undefined {
  const agreed = largestGroup(
    votes.filter(({ observation }) => observation.start_time > 0n),
    signedFactsOf,
  );
  const [first] = agreed;
  if (first === undefined || agreed.length < votesNeeded) return undefined;
  const byUptime = agreed
    .map((vote) => ({ vote, uptimeS: uptimeOf(vote.attester) }))
    .sort((one, other) =>
      one.uptimeS === other.uptimeS
        ? compareTexts(one.vote.attester, other.vote.attester)
        : Number(other.uptimeS - one.uptimeS),
    )
    .map(({ vote }) => vote);
  const proposer = signedFactsOf(proposal) === signedFactsOf(first) ? [proposal] : [];
  const signers = [...proposer, ...byUptime].slice(0, maxSignatures);
  return {
    ...toCheckpoint(first),
    subject: proposal.subject,
    round: proposal.round,
    voter_ids: signers.map(({ attester_id }) => attester_id),
    signatures: signers.map(({ signature }) => canonicalBase64(signature)),
  };
}

/**
 * The figures to propose in a second round: the trimmed means of the votes. If at least five votes
 * are close to the median, only these count, so that a liar does not change the mean. A start time
 * of 0 is unknown, and does not count.
 */
export function trimmedMeans(votes: readonly Attestation[]): Figures {
  const figuresOfVotes = votes.map(toFigures);
  return {
    restarts: meanOf(figuresOfVotes, "restarts"),
    totalUptimeS: meanOf(figuresOfVotes, "totalUptimeS"),
    startTimeS: meanOf(
      figuresOfVotes.filter(({ startTimeS }) => startTimeS > 0n),
      "startTimeS",
    ),
  };
}

/**
 * The previous checkpoint to name in a second round. Our naras sign the proposed id, but Go naras sign the latest
 * one that they know. So the most frequent other id is the one that most voters can agree on.
 */
export function previousIdOfVoters(proposal: Proposal, votes: readonly Attestation[]): string {
  const others = votes.filter((vote) => previousIdOf(vote) !== previousIdOf(proposal));
  return previousIdOf(largestGroup(others, previousIdOf)[0] ?? proposal);
}

const previousIdOf = ({ last_seen_checkpoint_id }: Attestation): string => last_seen_checkpoint_id;

function meanOf(figuresOfVotes: readonly Figures[], field: keyof Figures): bigint {
  const values = figuresOfVotes.map((figures) => figures[field]);
  const median =
    values.toSorted((one, other) => Number(one - other))[(values.length - 1) >> 1] ?? 0n;
  const near = values.filter((value) => isNear(value, median, voterTolerance[field]));
  return trimmedMean(near.length >= votesNeeded ? near : values);
}

/** The largest allowed ratio between a value and the median, and the largest distance from a median of 0. */
const outlierRatio = 5n;
const bandAroundZero = 10n;

/**
 * The mean without outliers, or 0 if there are no values (docs/reference/protocol/events-and-ledger.md §8, M and T).
 * All divisions round toward zero.
 */
export function trimmedMean(values: readonly bigint[]): bigint {
  const median = values.toSorted((left, right) => Number(left - right))[values.length >> 1];
  if (median === undefined) return 0n;
  const [near, far] =
    median === 0n
      ? [bandAroundZero, -bandAroundZero]
      : [median / outlierRatio, median * outlierRatio];
  const [lowest, highest] = median > 0n ? [near, far] : [far, near];
  const kept = values.filter((value) => value >= lowest && value <= highest);
  return kept.reduce((sum, value) => sum + value) / BigInt(kept.length);
}

/** The largest group of votes with the same key. If several are equal, the first one. */
function largestGroup<Signed extends Attestation>(
  votes: readonly Signed[],
  keyOf: (vote: Attestation) => string,
): readonly Signed[] {
  const groups = new Map<string, Signed[]>();
  for (const vote of votes) {
    const key = keyOf(vote);
    const group = groups.get(key) ?? [];
    group.push(vote);
    groups.set(key, group);
  }
  let largest: readonly Signed[] = [];
  for (const group of groups.values()) if (group.length > largest.length) largest = group;
  return largest;
}

/** The same text for all votes whose signatures can be in one checkpoint. */
const signedFactsOf = ({ version, observation, last_seen_checkpoint_id }: Attestation): string => {
  const { restarts, total_uptime, start_time } = observation;
  return `${version}:${restarts}:${total_uptime}:${start_time}:${last_seen_checkpoint_id}`;
};

export const isNear = (one: bigint, other: bigint, by: bigint): boolean =>
  one - other <= by && other - one <= by;

const compareTexts = (one: string, other: string): number =>
  one < other ? -1 : one > other ? 1 : 0;

/**
 * When a round has this many votes, only those of trusted naras still count. A checkpoint
 * contains only ten signatures (§5).
 */
const maxVotes = 500;

export type Round = ReturnType<typeof createRound>;

/**
 * A round: a proposal of this nara, and the votes on it, one for each nara
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5, Collect; Weaknesses 3).
 */
export function createRound(
  proposal: Proposal,
  expected: number,
  isTrusted: (name: string) => boolean,
) {
  const votes: CheckpointVote[] = [];
  const seen = new Set<string>();
  return {
    proposal,
    /**
     * Number of online neighbours whose votes can be verified. When as many trusted naras have
     * voted, the round ends.
     */
    expected,
    /** In order of arrival. */
    votes: (): readonly CheckpointVote[] => votes,
    /**
     * Counts a verified vote.
     *
     * @param publicKey of the voter. One key must not vote under two ids
     * @returns the reason if it does not count
     */
    count(vote: CheckpointVote, publicKey: string): DropReason | undefined {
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
