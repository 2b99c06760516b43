/** What the page shows about checkpoints. */
import { type Attestation, type CheckpointVote, voteWindowS } from "./messages.ts";
import type { Round } from "./voting.ts";

/**
 * Votes about this nara, and its votes about others (docs/reference/protocol/mesh-runtime-checkpoints.md §5).
 */
export interface CheckpointsView {
  /** The current vote about this nara, or the last one since it started. */
  readonly ballot: BallotView | null;
  /** How this nara voted about others, the latest first. At most 20. */
  readonly answers: readonly AnswerView[];
}

export interface BallotView {
  readonly round: number;
  readonly proposed: FiguresView;
  readonly endsAtMs: number;
  /** Number of neighbours that can vote. */
  readonly expected: number;
  /** Verified votes, one for each voter, in order of arrival. */
  readonly votes: readonly BallotVoteView[];
  /** Null until the vote has ended. */
  readonly outcome: BallotOutcome | null;
}

export type BallotOutcome =
  | { readonly is: "agreed"; readonly id: string }
  /** `why` is a sentence for a person. */
  | { readonly is: "failed"; readonly why: string };

export interface BallotVoteView {
  readonly name: string;
  /** It signed exactly the proposed figures. */
  readonly agrees: boolean;
  readonly signed: FiguresView;
}

export interface AnswerView {
  readonly subject: string;
  readonly atMs: number;
  readonly round: number;
  /** This nara signed the proposed figures. Otherwise it signed its own. */
  readonly agreed: boolean;
  readonly signed: FiguresView;
}

/** What a checkpoint says about the life of a nara. */
export interface FiguresView {
  readonly restarts: number;
  readonly uptimeS: number;
  /** 0 while unknown. */
  readonly firstSeenAtMs: number;
}

/** A proven checkpoint. */
export interface CheckpointView {
  readonly id: string;
  readonly asOfMs: number;
  readonly figures: FiguresView;
  /** The id of the previous checkpoint that its voters knew; "" for none. */
  readonly previousId: string;
  /** The subject and the trusted voters, whose signatures were verified, each once. */
  readonly voters: readonly VoterView[];
}

export interface VoterView {
  /** "" if the name is no longer known. */
  readonly name: string;
  readonly id: string;
  /** The checkpoint is about this nara. */
  readonly isSubject: boolean;
}

export const figuresView = ({ observation }: Pick<Attestation, "observation">): FiguresView => ({
  restarts: Number(observation.restarts),
  uptimeS: Number(observation.total_uptime),
  firstSeenAtMs: Number(observation.start_time) * 1000,
});

export const answerView = (vote: CheckpointVote): AnswerView => ({
  subject: vote.subject,
  atMs: Number(vote.as_of_time) * 1000,
  round: Number(vote.round),
  agreed: vote.approved,
  signed: figuresView(vote),
});

export function ballotView(round: Round, outcome: BallotOutcome | null): BallotView {
  const { proposal, expected } = round;
  const proposed = figuresView(proposal);
  const votes = round.votes().map((vote) => {
    const signed = figuresView(vote);
    return {
      name: vote.attester,
      agrees: JSON.stringify(signed) === JSON.stringify(proposed),
      signed,
    };
  });
  const endsAtMs = Number(proposal.as_of_time + voteWindowS) * 1000;
  return { round: Number(proposal.round), proposed, endsAtMs, expected, votes, outcome };
}
