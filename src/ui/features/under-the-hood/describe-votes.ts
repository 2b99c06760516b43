/** Chooses the sentences about votes, and about the checkpoints that result from them. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type {
  AnswerView,
  BallotView,
  BallotVoteView,
  CheckpointView,
} from "../../../nara/view/view.ts";
import { maxWaitForFirstReportMs, minCheckpointIntervalS } from "../../../worker/protocol.ts";

type CheckpointTexts = Catalogue["checkpoints"];

/** The progress or the result of a vote. */
export const ballotStatus = (texts: CheckpointTexts, ballot: BallotView): string => {
  const { votes, expected, outcome, round } = ballot;
  if (outcome?.is === "agreed") {
    const group = largestGroup(ballot);
    return (group.every(isInFavour) ? texts.agreed : texts.agreedOtherwise)(group.length);
  }
  if (outcome !== null) return texts.failed(outcome.why);
  return (round === 1 ? texts.firstRound : texts.secondRound)(votes.length, expected);
};

/** "42 s left"; "" after the vote. */
export const timeLeft = (
  texts: CheckpointTexts,
  { endsAtMs, outcome }: BallotView,
  nowMs: number,
): string =>
  outcome === null ? texts.secondsLeft(Math.max(0, Math.ceil((endsAtMs - nowMs) / 1000))) : "";

/** When my nara may ask for the next checkpoint. @param chain its checkpoints, the latest first */
export const nextVoteAtMs = ([latest]: readonly Pick<CheckpointView, "asOfMs">[]): number =>
  latest === undefined ? 0 : latest.asOfMs + minCheckpointIntervalS * 1000;

/** How long the person must wait before asking for a checkpoint; "" if the page knows no such time. */
export const waitText = (
  texts: CheckpointTexts,
  chain: readonly Pick<CheckpointView, "asOfMs">[],
  lastStartAtMs: number,
  minutesUntil: (atMs: number) => number,
): string => {
  const afterCheckpoint = minutesUntil(nextVoteAtMs(chain));
  if (afterCheckpoint > 0) return texts.nextVoteIn(afterCheckpoint);
  // The page does not know whether the neighbours have reported the start already.
  const afterStart = minutesUntil(lastStartAtMs + maxWaitForFirstReportMs);
  return afterStart > 0 && chain.length === 0 ? texts.firstVoteWithin(afterStart) : "";
};

/** A vote without a start time does not count, even if the proposal has none either. */
const hasStartTime = ({ signed }: BallotVoteView): boolean => signed.firstSeenAtMs > 0;

export const isInFavour = (vote: BallotVoteView): boolean => vote.agrees && hasStartTime(vote);

/** How a neighbour voted. */
export const voteText = (texts: CheckpointTexts, vote: BallotVoteView): string => {
  if (!hasStartTime(vote)) return texts.doesNotCount;
  return vote.agrees ? texts.agrees : texts.disagrees(texts.figures(vote.signed));
};

/** How my nara voted about another one. */
export const ownVoteText = (
  texts: CheckpointTexts,
  { round, agreed, signed }: AnswerView,
  ago: string,
): string => (agreed ? texts.ownVoteFor : texts.ownVoteAgainst)(ago, round, texts.figures(signed));

/** Names the checkpoint before this one. */
export const previousText = (
  texts: CheckpointTexts,
  { previousId }: CheckpointView,
  chain: readonly CheckpointView[],
): string => {
  if (previousId === "") return texts.isFirst;
  const previous = chain.find(({ id }) => id === previousId);
  return previous === undefined ? texts.previousUnknown : texts.previous(previous.asOfMs);
};

/** The votes for the result that got the most votes. */
const largestGroup = ({ votes }: BallotView): readonly BallotVoteView[] => {
  const groups = new Map<string, BallotVoteView[]>();
  for (const vote of votes.filter(hasStartTime)) {
    const key = JSON.stringify(vote.signed);
    groups.set(key, [...(groups.get(key) ?? []), vote]);
  }
  return [...groups.values()].sort((a, b) => b.length - a.length)[0] ?? [];
};
