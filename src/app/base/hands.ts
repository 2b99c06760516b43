/** The rules of rock-paper-scissors. This file has no imports, so that pages can use it. */

import type { NaraName } from "../../nara/base/authorship.ts";
export const hands = ["rock", "paper", "scissors"] as const;
/**
 * A hand in rock-paper-scissors.
 *
 * @category Nara
 * @useDeclaredType
 */
export type Hand = (typeof hands)[number];

/**
 * A finished game against the nara `name`.
 *
 * @category Nara
 */
export interface GameResult {
  readonly name: NaraName;
  readonly mine: Hand;
  /** Undefined if the opponent forfeited by not revealing the hand that it had committed to. */
  readonly theirs: Hand | undefined;
  readonly outcome: "won" | "lost" | "drawn" | "forfeited";
}

export const handIcons = { rock: "🪨", paper: "📄", scissors: "✂️" } as const;

const beats = { rock: "scissors", paper: "rock", scissors: "paper" } as const;

export const compareHands = (mine: Hand, theirs: Hand): "won" | "lost" | "drawn" =>
  mine === theirs ? "drawn" : beats[mine] === theirs ? "won" : "lost";
