/** Rock-paper-scissors. */
import type { Hand } from "../../../nara/base/hands.ts";
import type { Score } from "../../../nara/view/view.ts";

/** What a hand does to the hand that it beats. */
const beats = { rock: "blunts", paper: "wraps", scissors: "cut" };

export const gameTexts = {
  topic: "games" as const,
  title: <Part>(name: Part) => ["Game with ", name],
  rules:
    "Rock beats scissors, scissors beat paper, paper beats rock. Both players choose before either sees the other's choice.",
  you: "you",
  choose: "Your choice",
  waitingFor: (name: string) => `Waiting for ${name}…`,
  hands: { rock: "Rock", paper: "Paper", scissors: "Scissors" },
  forfeited: (name: string) => `${name} did not open the hand it had sealed. the game is yours.`,
  drawn: (both: Hand) => `${both} and ${both}: you two think alike.`,
  won: (name: string, mine: Hand, theirs: Hand) =>
    `your ${mine} ${beats[mine]} the ${theirs} of ${name}. well played; it wants to try again.`,
  lost: (name: string, mine: Hand, theirs: Hand) =>
    `the ${theirs} of ${name} ${beats[theirs]} your ${mine}. it is so proud, let it have this one.`,
  score: ({ won, lost, drawn }: Score) =>
    won + lost + drawn === 0
      ? "No games since your nara started."
      : `Against all neighbours, since your nara started: ${won} won, ${lost} lost, ${drawn} drawn.`,
};
