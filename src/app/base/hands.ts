/** The rules of rock-paper-scissors. This file has no imports, so that pages can use it. */

export const hands = ["rock", "paper", "scissors"] as const;
/**
 * A hand in rock-paper-scissors.
 *
 * @category Nara
 * @useDeclaredType
 */
export type Hand = (typeof hands)[number];

export const handIcons = { rock: "🪨", paper: "📄", scissors: "✂️" } as const;

const beats = { rock: "scissors", paper: "rock", scissors: "paper" } as const;

export const compareHands = (mine: Hand, theirs: Hand): "won" | "lost" | "drawn" =>
  mine === theirs ? "drawn" : beats[mine] === theirs ? "won" : "lost";
