/** What the page shows about games. */
import type { Hand } from "../../base/hands.ts";

/** The games of rock-paper-scissors in which the user chose the hand. */
export interface Score {
  /** This includes games that the opponent has forfeited. */
  readonly won: number;
  readonly lost: number;
  readonly drawn: number;
}

/** A game that is over. */
export interface GameResult {
  readonly name: string;
  readonly mine: Hand;
  /** Undefined if the opponent did not show the hand that it had sealed: it forfeits the game. */
  readonly theirs: Hand | undefined;
  readonly outcome: "won" | "lost" | "drawn" | "forfeited";
}
