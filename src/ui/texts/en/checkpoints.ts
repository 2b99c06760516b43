/** Checkpoints, and the votes that lead to them. */
import type { FiguresView } from "../../../nara/view/view.ts";
import { commonTexts } from "./common.ts";
import { dateTexts } from "./dates.ts";

const naras = (count: number): string =>
  count === 1 ? "1 nara" : `${commonTexts.count(count)} naras`;

export const checkpointTexts = {
  topic: "checkpoints" as const,
  title: <Part>(name: Part) => ["Checkpoints of ", name],
  introduction:
    "In a checkpoint, at least five naras confirm how often another one restarted and how long it was awake.",
  /** "7 restarts, awake for 21 days in total, first seen on 4 March 2026". */
  figures: ({ restarts, uptimeS, firstSeenAtMs }: FiguresView) =>
    [
      restarts === 1 ? "1 restart" : `${commonTexts.count(restarts)} restarts`,
      uptimeS === 0
        ? "time awake unknown"
        : `awake for ${commonTexts.duration(uptimeS * 1000)} in total`,
      firstSeenAtMs === 0 ? "first day unknown" : `first seen on ${dateTexts.date(firstSeenAtMs)}`,
    ].join(", "),
  ballotTitle: "Vote about your nara",
  noBallot:
    "There was no vote since your nara started. Six neighbours must be online, and five of them must agree.",
  ask: "Ask for a checkpoint",
  nextVoteIn: (minutes: number) => `You can ask again in ${minutes} min.`,
  firstVoteWithin: (minutes: number) =>
    `Your nara has just started. It will be ready to ask in ${minutes} min at the latest. Often it is ready much sooner.`,
  asked: "You asked your neighbours to vote.",
  proposed: (figures: string) => `Your nara proposed: ${figures}.`,
  firstRound: (votes: number, expected: number) => `${votes} of ${expected} have voted.`,
  secondRound: (votes: number, expected: number) =>
    `Second round, about the average of the first votes: ${votes} of ${expected} have voted.`,
  secondsLeft: (seconds: number) => `${seconds} s left`,
  agreed: (count: number) => `${naras(count)} agreed.`,
  agreedOtherwise: (count: number) =>
    `${naras(count)} agreed with each other, on other figures than those of your nara.`,
  failed: (why: string) => `There is no new checkpoint: ${why}.`,
  progress: "Votes",
  voteList: "Votes about your nara",
  agrees: "agrees",
  doesNotCount: "does not know the first day, so its vote does not count",
  disagrees: (figures: string) => `disagrees: ${figures}`,
  ownVotesTitle: "Votes of your nara",
  ownVoteFor: (ago: string, round: number, figures: string) =>
    `${ago}, round ${round}: your nara agreed: ${figures}`,
  ownVoteAgainst: (ago: string, round: number, figures: string) =>
    `${ago}, round ${round}: your nara disagreed: ${figures}`,
  chainTitle: "Checkpoints",
  noCheckpoints: "Your nara knows no checkpoint of this nara yet.",
  chainList: "Checkpoints, latest first",
  signedBy: (count: number) =>
    `Your nara has verified the signatures of ${naras(count)} that it trusts`,
  isFirst: "This is the first checkpoint",
  previousUnknown: "The checkpoint before it is unknown",
  previous: (atMs: number) => `The checkpoint before it is of ${dateTexts.dateAndTime(atMs)}`,
  signerList: "Signers",
  unknownSigner: "Unknown nara",
  signerIsSubject: "the nara itself",
  signerVerified: "verified",
  you: "(your nara)",
};
