/**
 * The voting rules for checkpoints: how a nara votes on a proposal, which votes count in a round,
 * and when they form an agreement (docs/reference/protocol/mesh-runtime-checkpoints.md §5: Vote,
 * Consensus, Round 2). Only the signed part of a vote counts, so the unsigned field `approved` is
 * ignored.
 */

import type { DropReason } from "../../base/drops.ts";
import { canonicalBase64 } from "../../codec/base64.ts";
import { type CheckpointPayload, voterTolerance } from "../../events/checkpoint.ts";
import type { Uncertainty } from "../../life/fold.ts";
import {
  type Attestation,
  attestationVersion,
  type CheckpointStats,
  type CheckpointVote,
  type Proposal,
  toCheckpoint,
  toObservation,
  toStats,
} from "./messages.ts";

export interface VoterKnowledge {
  readonly me: { readonly name: string; readonly id: string };
  readonly stats: CheckpointStats;
  /** Default: the statistics are certain. */
  readonly uncertainty?: Uncertainty;
  /** True in a village, whose bootstrap peers see every nara arrive. Default: false. */
  readonly isStartSettled?: boolean;
}

/**
 * Builds the unsigned vote on a proposal. The vote repeats the proposed statistics if they are
 * within the tolerance of what the voter considers possible, and otherwise carries the voter's own.
 */
export function voteOn(proposal: Proposal, voter: VoterKnowledge): CheckpointVote {
  const { me, stats } = voter;
  const proposed = toStats(proposal);
  const approved = isWithinTolerance(proposed, nearestPossible(proposed, voter));
  return {
    version: attestationVersion,
    subject: proposal.subject,
    subject_id: proposal.subject_id,
    observation: toObservation(approved ? proposed : stats),
    attester: me.name,
    attester_id: me.id,
    // Repeat the proposer's value. A Go proposer verifies all approving votes against its own
    // previous checkpoint id, so a vote that signs a different id would be invalid.
    last_seen_checkpoint_id: proposal.last_seen_checkpoint_id,
    as_of_time: proposal.as_of_time,
    signature: "",
    proposal_ts: proposal.as_of_time,
    round: proposal.round,
    approved,
  };
}

/**
 * Returns the statistics within the voter's uncertainty that are closest to the proposed ones. The nara may
 * have started earlier than the voter knows, and may have been online in the voter's gaps. However,
 * a voter signs for no more unknown time than it has witnessed, so a nara can at most double its uptime.
 */
function nearestPossible(
  proposed: CheckpointStats,
  { stats, uncertainty, isStartSettled }: VoterKnowledge,
): CheckpointStats {
  if (uncertainty === undefined) return stats;
  const toS = (ms: number): bigint => BigInt(Math.floor(ms / 1000));
  const witnessedS = toS(uncertainty.witnessedMs);
  const earlierS = clamp(
    stats.startTimeS - proposed.startTimeS,
    0n,
    isStartSettled ? 0n : witnessedS,
  );
  const moreS = clamp(toS(uncertainty.unknownMs) + earlierS, 0n, witnessedS);
  const { totalUptimeS } = stats;
  return {
    restarts: stats.restarts,
    startTimeS: stats.startTimeS - earlierS,
    totalUptimeS: clamp(
      proposed.totalUptimeS,
      totalUptimeS - toS(uncertainty.presumedMs),
      totalUptimeS + moreS,
    ),
  };
}

const clamp = (value: bigint, min: bigint, max: bigint): bigint =>
  value < min ? min : value > max ? max : value;

const statNames = ["restarts", "totalUptimeS", "startTimeS"] as const;

const isWithinTolerance = (a: CheckpointStats, b: CheckpointStats): boolean =>
  statNames.every((name) => isNear(a[name], b[name], voterTolerance[name]));

/** The quorum: the number of agreeing votes, excluding the proposer (§5). */
export const votesNeeded = 5;
/** The maximum number of signatures in a checkpoint, including the proposer's (§5). */
const maxSignatures = 10;

/**
 * Returns the votes that decide a round. If five trusted naras have voted, Sybils must not outvote
 * them. In round 2, however, other votes may complete the quorum for what most of them have signed,
 * so that a single trusted dissenter has no veto.
 *
 * @param trusted Those of `votes` that are by trusted naras.
 */
export function countedVotes(
  proposal: Proposal,
  votes: readonly Attestation[],
  trusted: readonly Attestation[],
): readonly Attestation[] {
  if (trusted.length < votesNeeded) return votes;
  const group = largestGroup(trusted, signedFactsOf);
  const [first] = group;
  const isShortMajority = group.length < votesNeeded && 2 * group.length > trusted.length;
  if (first === undefined || proposal.round === 1n || !isShortMajority) return trusted;
  return votes.filter((vote) => signedFactsOf(vote) === signedFactsOf(first));
}

/**
 * Returns the checkpoint that at least five voters have signed, or undefined if there is no quorum.
 * The proposer's signature comes first, if the proposer signed the same values. Votes without a
 * start time are ignored, so that every checkpoint has one.
 *
 * @param votes The verified votes on this proposal, one per voter.
 * @param uptimeOf Returns a voter's uptime by name. If there are too many signatures, those of the
 *   voters with the longest uptime are used.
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
    .sort((a, b) =>
      a.uptimeS === b.uptimeS
        ? compareTexts(a.vote.attester, b.vote.attester)
        : Number(b.uptimeS - a.uptimeS),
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
 * Returns the statistics to propose to our own naras in round 2, which follows if round 1 fails.
 * These are the trimmed means, unless they would satisfy too few voters. An approval may only show
 * that the voter is uncertain, so the median dissent is then the better guess.
 *
 * @param elapsedS The time since the first proposal, which the proposer has been online too.
 */
export function secondProposal(
  first: Proposal,
  votes: readonly Attestation[],
  elapsedS: bigint,
): CheckpointStats {
  const means = trimmedMeans(votes);
  const all = votes.map(toStats);
  const dissents = all
    .filter((stats) => stats.startTimeS > 0n && !isWithinTolerance(stats, toStats(first)))
    .sort((a, b) => Number(a.totalUptimeS - b.totalUptimeS));
  const isEnough = all.filter((stats) => isWithinTolerance(stats, means)).length >= votesNeeded;
  const stats = isEnough ? means : (dissents[dissents.length >> 1] ?? means);
  return { ...stats, totalUptimeS: stats.totalUptimeS + elapsedS };
}

/**
 * Returns the trimmed means of the votes. If at least five values are close to the median, only those are
 * averaged, so that a dishonest voter cannot shift the mean. A start time of 0 means unknown, and
 * is ignored.
 */
export function trimmedMeans(votes: readonly Attestation[]): CheckpointStats {
  const statsOfVotes = votes.map(toStats);
  return {
    restarts: meanOf(statsOfVotes, "restarts"),
    totalUptimeS: meanOf(statsOfVotes, "totalUptimeS"),
    startTimeS: meanOf(
      statsOfVotes.filter(({ startTimeS }) => startTimeS > 0n),
      "startTimeS",
    ),
  };
}

/**
 * Returns the id of the previous checkpoint to propose in round 2: the most frequent id in the
 * votes that differs from the proposed id. Such ids come from the reference, which signs the latest
 * id that it knows. Naras of this implementation sign whichever id is proposed.
 */
export function previousIdOfVoters(proposal: Proposal, votes: readonly Attestation[]): string {
  const others = votes.filter((vote) => previousIdOf(vote) !== previousIdOf(proposal));
  return previousIdOf(largestGroup(others, previousIdOf)[0] ?? proposal);
}

const previousIdOf = ({ last_seen_checkpoint_id }: Attestation): string => last_seen_checkpoint_id;

function meanOf(statsOfVotes: readonly CheckpointStats[], field: keyof CheckpointStats): bigint {
  const values = statsOfVotes.map((stats) => stats[field]);
  const median = values.toSorted((a, b) => Number(a - b))[(values.length - 1) >> 1] ?? 0n;
  const near = values.filter((value) => isNear(value, median, voterTolerance[field]));
  return trimmedMean(near.length >= votesNeeded ? near : values);
}

/**
 * A value is an outlier if it differs from the median by more than the factor `outlierRatio`, or by
 * more than `bandAroundZero` if the median is 0.
 */
const outlierRatio = 5n;
const bandAroundZero = 10n;

/**
 * Returns the mean without outliers, or 0 if there are no values
 * (docs/reference/protocol/events-and-ledger.md §8). All divisions round toward zero.
 */
export function trimmedMean(values: readonly bigint[]): bigint {
  const median = values.toSorted((a, b) => Number(a - b))[values.length >> 1];
  if (median === undefined) return 0n;
  const [near, far] =
    median === 0n
      ? [bandAroundZero, -bandAroundZero]
      : [median / outlierRatio, median * outlierRatio];
  const [lowest, highest] = median > 0n ? [near, far] : [far, near];
  const inliers = values.filter((value) => value >= lowest && value <= highest);
  return inliers.reduce((sum, value) => sum + value) / BigInt(inliers.length);
}

/** Returns the largest group of votes with the same key. On a tie, the earliest group wins. */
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

/** Returns a grouping key that is equal for all votes that sign the same values. */
const signedFactsOf = ({ version, observation, last_seen_checkpoint_id }: Attestation): string => {
  const { restarts, total_uptime, start_time } = observation;
  return `${version}:${restarts}:${total_uptime}:${start_time}:${last_seen_checkpoint_id}`;
};

export const isNear = (a: bigint, b: bigint, tolerance: bigint): boolean =>
  a - b <= tolerance && b - a <= tolerance;

const compareTexts = (a: string, b: string): number => (a < b ? -1 : a > b ? 1 : 0);

/**
 * Once a round has this many votes, only votes of trusted naras are added. This bounds memory, and
 * a checkpoint needs only ten signatures (§5).
 */
const maxVotes = 500;

export interface Round {
  readonly proposal: Proposal;
  /**
   * The number of online neighbours whose votes can be verified. The round ends early when this
   * many trusted naras have voted.
   */
  readonly expected: number;
  /** Returns the counted votes in order of arrival. */
  votes(): readonly CheckpointVote[];
  /**
   * Adds a verified vote to the round. Returns the drop reason if the vote does not count.
   *
   * @param publicKey The voter's key, so that one key cannot vote under two ids.
   */
  count(vote: CheckpointVote, publicKey: string): DropReason | undefined;
}

/**
 * Creates a voting round, which collects the votes on one proposal of this nara, one per voter
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5, Collect; Weaknesses 3).
 */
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
      // Check `as_of_time` as well, because it is signed and `proposal_ts` is not.
      if (vote.as_of_time !== as_of_time) return "stale";
      const identities = [`name ${vote.attester}`, `id ${vote.attester_id}`, `key ${publicKey}`];
      if (identities.some((identity) => seen.has(identity))) return "repeated_voter";
      if (votes.length >= maxVotes && !isTrusted(vote.attester)) return "rate_limited";
      for (const identity of identities) seen.add(identity);
      votes.push(vote);
      return undefined;
    },
  };
}
