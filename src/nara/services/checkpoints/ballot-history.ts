/**
 * Remembers what the page shows about votes: the last vote about this nara, and how it voted about
 * others.
 */
import type {
  AnswerView,
  BallotOutcome,
  BallotView,
  CheckpointsView,
  FiguresView,
} from "./checkpoints-view.ts";
import type { Figures } from "./figures.ts";
import { type Proposal, toFigures, voteWindowS } from "./messages.ts";
import type { Round } from "./round.ts";

export interface BallotHistory {
  opened(round: Round): void;
  /** Another vote was counted in the last round. */
  voted(): void;
  ended(outcome: BallotOutcome): void;
  answered(proposal: Proposal, signed: Figures, agreed: boolean): void;
  view(): CheckpointsView;
}

/** Number of answers that are remembered (view/view.ts). */
const maxAnswers = 20;

export function createBallotHistory(onChange: () => void): BallotHistory {
  let round: Round | undefined;
  let outcome: BallotOutcome | null = null;
  const answers: AnswerView[] = [];

  return {
    opened(next) {
      round = next;
      outcome = null;
      onChange();
    },
    voted: onChange,
    ended(result) {
      outcome = result;
      onChange();
    },
    answered({ subject, as_of_time, round: number }, signed, agreed) {
      const atMs = Number(as_of_time) * 1000;
      answers.unshift({
        subject,
        atMs,
        round: Number(number),
        agreed,
        signed: figuresView(signed),
      });
      answers.length = Math.min(answers.length, maxAnswers);
      onChange();
    },
    view: () => ({
      ballot: round === undefined ? null : ballotView(round, outcome),
      answers: [...answers],
    }),
  };
}

export const figuresView = ({ restarts, totalUptimeS, startTimeS }: Figures): FiguresView => ({
  restarts: Number(restarts),
  uptimeS: Number(totalUptimeS),
  firstSeenAtMs: Number(startTimeS) * 1000,
});

function ballotView(round: Round, outcome: BallotOutcome | null): BallotView {
  const { proposal } = round;
  const proposed = toFigures(proposal);
  return {
    round: Number(proposal.round),
    proposed: figuresView(proposed),
    endsAtMs: Number(proposal.as_of_time + voteWindowS) * 1000,
    expected: round.expected,
    votes: round.votes().map((vote) => ({
      name: vote.attester,
      agrees: isSame(toFigures(vote), proposed),
      signed: figuresView(toFigures(vote)),
    })),
    outcome,
  };
}

const isSame = (one: Figures, other: Figures): boolean =>
  one.restarts === other.restarts &&
  one.totalUptimeS === other.totalUptimeS &&
  one.startTimeS === other.startTimeS;
