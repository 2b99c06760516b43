/** How a nara chooses its hand, and the seal that hides the hand until it is shown. */
import { sha256Hex } from "#sha256";
import { type Hand, hands } from "../../base/hands.ts";
import type { Personality } from "../../identity/looks.ts";
import type { ShownHand } from "./messages.ts";

/**
 * SHA-256, hex. Without the nonce, an opponent could try all three hands. Without the player's id,
 * it could copy the seal and later the hand, and get a draw each time.
 */
export const sealOf = (playerId: string, { game, hand, nonce }: ShownHand): string =>
  sha256Hex(`rps ${game} ${playerId} ${hand} ${nonce}`);

/** The sealed hand; undefined if another hand was shown, or an invalid one. */
export const unseal = (playerId: string, seal: string, shown: ShownHand): Hand | undefined =>
  sealOf(playerId, shown) === seal ? hands.find((hand) => hand === shown.hand) : undefined;

/** Each hand is possible. Calm naras prefer rock, agreeable ones paper, sociable ones scissors. */
export function chooseHand(of: Personality, fraction: number): Hand {
  const [rock, paper, scissors] = [50 + of.chill, 50 + of.agreeableness, 50 + of.sociability];
  const at = fraction * (rock + paper + scissors);
  return at < rock ? "rock" : at < rock + paper ? "paper" : "scissors";
}
