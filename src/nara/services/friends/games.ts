/**
 * Rock-paper-scissors between two people, which can take days. The challenger sends a sealed hand, and the friend
 * answers with an open one. Then the challenger's nara reveals its own. Games follow from the history alone.
 */
import { compareHands, type Hand } from "../../base/hands.ts";
import type { GameResult } from "../rock-paper-scissors/games-view.ts";
import { unseal } from "../rock-paper-scissors/rules.ts";
import type { Friend, HistoryEntry } from "./circle.ts";

export type FriendGame = { readonly id: string; readonly atMs: number } & (
  | { readonly is: "my turn" }
  | { readonly is: "their turn" | "being revealed"; readonly mine: Hand }
  | ({ readonly is: "over" } & Omit<GameResult, "name">)
);

/** The oldest first. */
export const gamesWith = (friend: Friend): readonly FriendGame[] =>
  friend.history.flatMap((entry) => gameBegunBy(entry, friend) ?? []);

/** The move of this type in a game. */
export function moveIn<Type extends "answer" | "reveal">(
  { history }: Friend,
  challenge: HistoryEntry,
  type: Type,
) {
  const isMine = challenge.isMine === (type === "reveal");
  return history.find(
    (entry): entry is HistoryEntry & { deed: { type: Type } } =>
      entry.isMine === isMine &&
      entry.deed.type === type &&
      "game" in entry.deed &&
      entry.deed.game === challenge.id,
  );
}

function gameBegunBy(challenge: HistoryEntry, friend: Friend): FriendGame | undefined {
  const { id, deed, hidden } = challenge;
  if (deed.type !== "challenge") return undefined;
  const answer = moveIn(friend, challenge, "answer");
  const over = (atMs: number, mine: Hand, theirs: Hand | undefined): FriendGame => {
    const outcome = theirs === undefined ? "forfeited" : compareHands(mine, theirs);
    return { id, atMs, is: "over", mine, theirs, outcome };
  };
  if (hidden !== undefined) {
    return answer === undefined
      ? { id, atMs: challenge.atMs, is: "their turn", mine: hidden.hand }
      : over(answer.atMs, hidden.hand, answer.deed.hand);
  }
  if (answer === undefined) return { id, atMs: challenge.atMs, is: "my turn" };
  const reveal = moveIn(friend, challenge, "reveal");
  return reveal === undefined
    ? { id, atMs: answer.atMs, is: "being revealed", mine: answer.deed.hand }
    : over(reveal.atMs, answer.deed.hand, unseal(friend.card.key, deed.seal, reveal.deed));
}
