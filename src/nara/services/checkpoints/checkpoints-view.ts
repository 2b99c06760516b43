/** What the page shows about checkpoints. */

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
  /** Voters with standing whose signatures were verified, each once (docs/explanation/standing.md). */
  readonly voters: readonly VoterView[];
}

export interface VoterView {
  /** "" if the name is no longer known. */
  readonly name: string;
  readonly id: string;
  /** The checkpoint is about this nara. */
  readonly isSubject: boolean;
}
