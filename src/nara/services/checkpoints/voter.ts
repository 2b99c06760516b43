/**
 * How a nara votes: a pure function of the proposal and of what it knows about the proposer's life
 * (docs/reference/protocol/mesh-runtime-checkpoints.md §5, Vote).
 */
import { voterTolerance } from "../../events/checkpoint.ts";
import { isNear } from "./agreement.ts";
import {
  attestationVersion,
  type CheckpointVote,
  type Figures,
  type Proposal,
  toFigures,
  toObservation,
} from "./messages.ts";

export interface VoterKnowledge {
  readonly me: { readonly name: string; readonly id: string };
  readonly figures: Figures;
  /** The id of the proposer's latest checkpoint; "" for none. */
  readonly latestId: string;
}

/** The vote, without its signature. It has the proposed figures if they are close to the known ones, else the known ones. */
export function voteOn(
  proposal: Proposal,
  { me, figures, latestId }: VoterKnowledge,
): CheckpointVote {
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
    // Copies of one checkpoint can have different ids. So in the second round all voters sign the proposer's.
    last_seen_checkpoint_id: proposal.round === 2n ? proposal.last_seen_checkpoint_id : latestId,
    as_of_time: proposal.as_of_time,
    signature: "",
    proposal_ts: proposal.as_of_time,
    round: proposal.round,
    approved,
  };
}

const figureNames = ["restarts", "totalUptimeS", "startTimeS"] as const;
