/**
 * View models of checkpoints and of the votes that produce them. A checkpoint records a nara's
 * statistics (restarts, total uptime and start time), signed by several voters.
 */
import { provenOnly } from "../../ledger/queries.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { isCountedVoter } from "../../trust/checkpoint-proof.ts";
import { type Attestation, type CheckpointVote, voteWindowS } from "./messages.ts";
import type { Round } from "./voting.ts";

/** The vote on this nara's own proposal, and the votes that this nara has cast on others. */
export interface CheckpointsView {
  /**
   * The current or most recent vote on this nara's proposal. Null if there has been none since
   * startup.
   */
  readonly ballot: BallotView | null;
  /** The last 20 votes that this nara has cast, newest first. */
  readonly castVotes: readonly CastVoteView[];
}

export type CheckpointStatsView = ReturnType<typeof statsView>;

/** Converts the statistics of a proposal, vote or checkpoint to plain numbers. */
const statsView = ({ observation }: Pick<Attestation, "observation">) => ({
  restarts: Number(observation.restarts),
  uptimeS: Number(observation.total_uptime),
  /** Unix milliseconds, or 0 if unknown. */
  firstSeenAtMs: Number(observation.start_time) * 1000,
});

export type CastVoteView = ReturnType<typeof castVoteView>;

export const castVoteView = (vote: CheckpointVote) => ({
  subject: vote.subject,
  atMs: Number(vote.as_of_time) * 1000,
  round: Number(vote.round),
  /** True if this nara signed the proposed statistics, false if it signed its own. */
  agreed: vote.approved,
  signed: statsView(vote),
});

export type BallotView = ReturnType<typeof ballotView>;
export type BallotVoteView = BallotView["votes"][number];

/** Whether the user requested a checkpoint, or it was due. */
export type BallotTrigger = "user" | "schedule";

export type BallotOutcome =
  | { readonly status: "agreed"; readonly id: string; readonly signers: number }
  | { readonly status: "failed"; readonly error: BallotError };

export interface BallotEnd {
  readonly outcome: BallotOutcome;
  readonly atMs: number;
}

export type BallotError =
  | { readonly code: "vote-cut-off" | "no-votes" | "invalid-checkpoint" }
  | {
      readonly code: "too-few-votes" | "no-agreement";
      readonly votes: number;
      readonly needed: number;
    };

export function ballotView(
  { proposal, expected, votes }: Round,
  trigger: BallotTrigger,
  end: BallotEnd | undefined,
) {
  const proposed = statsView(proposal);
  return {
    trigger,
    round: Number(proposal.round),
    proposed,
    endsAtMs: Number(proposal.as_of_time + voteWindowS) * 1000,
    /** The number of neighbours that can vote. */
    expected,
    /** The verified votes, one per voter, in order of arrival. */
    votes: votes().map((vote) => ({
      name: vote.attester,
      /** Whether the voter signed exactly the proposed statistics. */
      agrees: JSON.stringify(statsView(vote)) === JSON.stringify(proposed),
      signed: statsView(vote),
    })),
    /** Null until the vote has ended. */
    outcome: end?.outcome ?? null,
    /** Unix milliseconds, or null until the vote has ended. */
    endedAtMs: end?.atMs ?? null,
  };
}

/** The maximum number of checkpoints listed: about three months at one a day. */
const maxCheckpoints = 100;

export type CheckpointView = ReturnType<typeof listCheckpointsAbout>[number];
export type VoterView = CheckpointView["voters"][number];

/**
 * Returns the checkpoints about the nara `name` whose signatures have been verified, newest first.
 */
export const listCheckpointsAbout = (
  { ledger, keyring, trust }: Pick<ServiceContext, "keyring" | "ledger" | "trust">,
  name: string,
) =>
  provenOnly(ledger)
    .targeting("checkpoint", name)
    .toSorted((a, b) => Number(b.payload.as_of_time - a.payload.as_of_time))
    .slice(0, maxCheckpoints)
    .map(({ id, payload }) => ({
      id,
      nara: name,
      asOfMs: Number(payload.as_of_time) * 1000,
      stats: statsView(payload),
      /** The id of the previous checkpoint, as signed by the voters. Undefined if there is none. */
      previousId: payload.previous_checkpoint_id || undefined,
      /**
       * The signers whose signatures were verified: the subject and the trusted voters, without
       * duplicates.
       */
      voters: (payload.voter_ids ?? [])
        .filter((voterId) => isCountedVoter(voterId, payload, { keyring, tierOf: trust.tierOf }))
        .map((voterId) => ({
          /** The voter's name, or undefined if it is no longer known. */
          name: keyring.nameOfId(voterId),
          id: voterId,
          isSubject: voterId === payload.subject_id,
        })),
    }));
