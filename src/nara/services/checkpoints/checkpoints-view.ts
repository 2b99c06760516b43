/** What the page shows about checkpoints and votes. */
import { provenOnly } from "../../ledger/queries.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import { isVerifiedVoter } from "../../trust/checkpoint-proof.ts";
import { type Attestation, type CheckpointVote, voteWindowS } from "./messages.ts";
import type { Round } from "./voting.ts";

/** Votes about this nara, and its votes about others. */
export interface CheckpointsView {
  /** The current vote about this nara, or the last one since it started. */
  readonly ballot: BallotView | null;
  /** How this nara voted about others, the latest first. At most 20. */
  readonly answers: readonly AnswerView[];
}

export type FiguresView = ReturnType<typeof figuresView>;

/** What a checkpoint says about the life of a nara. */
const figuresView = ({ observation }: Pick<Attestation, "observation">) => ({
  restarts: Number(observation.restarts),
  uptimeS: Number(observation.total_uptime),
  /** 0 while unknown. */
  firstSeenAtMs: Number(observation.start_time) * 1000,
});

export type AnswerView = ReturnType<typeof answerView>;

export const answerView = (vote: CheckpointVote) => ({
  subject: vote.subject,
  atMs: Number(vote.as_of_time) * 1000,
  round: Number(vote.round),
  /** This nara signed the proposed figures. Otherwise it signed its own. */
  agreed: vote.approved,
  signed: figuresView(vote),
});

export type BallotView = ReturnType<typeof ballotView>;
export type BallotVoteView = BallotView["votes"][number];

export type BallotOutcome =
  | { readonly is: "agreed"; readonly id: string }
  /** `why` is a sentence for a person. */
  | { readonly is: "failed"; readonly why: string };

export function ballotView({ proposal, expected, votes }: Round, outcome: BallotOutcome | null) {
  const proposed = figuresView(proposal);
  return {
    round: Number(proposal.round),
    proposed,
    endsAtMs: Number(proposal.as_of_time + voteWindowS) * 1000,
    /** Number of neighbours that can vote. */
    expected,
    /** Verified votes, one for each voter, in order of arrival. */
    votes: votes().map((vote) => ({
      name: vote.attester,
      /** It signed exactly the proposed figures. */
      agrees: JSON.stringify(figuresView(vote)) === JSON.stringify(proposed),
      signed: figuresView(vote),
    })),
    /** Null until the vote has ended. */
    outcome,
  };
}

/** Largest number of listed checkpoints: one a day for three months. */
const maxCheckpoints = 100;

export type CheckpointView = ReturnType<typeof chainOf>[number];
export type VoterView = CheckpointView["voters"][number];

/** The proven checkpoints about a nara, the latest first. */
export const chainOf = (
  { ledger, keyring, trust }: Pick<ServiceContext, "keyring" | "ledger" | "trust">,
  name: string,
) =>
  provenOnly(ledger)
    .targeting("checkpoint", name)
    .toSorted((one, other) => Number(other.payload.as_of_time - one.payload.as_of_time))
    .slice(0, maxCheckpoints)
    .map(({ id, payload }) => ({
      id,
      asOfMs: Number(payload.as_of_time) * 1000,
      figures: figuresView(payload),
      /** The id of the previous checkpoint that its voters knew; "" for none. */
      previousId: payload.previous_checkpoint_id,
      /** The subject and the trusted voters, whose signatures were verified, each once. */
      voters: (payload.voter_ids ?? [])
        .filter((voterId) => isVerifiedVoter(voterId, payload, { keyring, tierOf: trust.tierOf }))
        .map((voterId) => ({
          /** "" if the name is no longer known. */
          name: keyring.nameOfId(voterId) ?? "",
          id: voterId,
          isSubject: voterId === payload.subject_id,
        })),
    }));
