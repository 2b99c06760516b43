/**
 * Rock-paper-scissors between two people, which can take days. The challenger sends a sealed hand, and the friend
 * answers with an open one. Then the challenger's nara reveals its own. Games follow from the history alone.
 */
import { compareHands, type Hand } from "../../base/hands.ts";
import type { GameResult } from "../rock-paper-scissors/games-view.ts";
import { unseal } from "../rock-paper-scissors/rules.ts";
import { type Conversation, compareMessages, type FriendMessage } from "./conversations.ts";

export type FriendGame = { readonly id: string; readonly atMs: number } & (
  | { readonly is: "my turn" }
  | { readonly is: "their turn" | "being revealed"; readonly mine: Hand }
  | ({ readonly is: "over" } & Omit<GameResult, "name">)
);

/** Oldest first. */
export const gamesIn = (conversation: Conversation, friendKey: string): readonly FriendGame[] =>
  [...conversation.mine.challenge, ...conversation.theirs.challenge]
    .sort(compareMessages)
    .flatMap((challenge) => gameBegunBy(challenge, conversation, friendKey) ?? []);

/** The first of these moves that belongs to the game. */
export const findMove = (moves: readonly FriendMessage[], game: string) =>
  moves.find(
    (move): move is FriendMessage & { content: { game: string; hand: Hand } } =>
      "game" in move.content && move.content.game === game,
  );

function gameBegunBy(
  challenge: FriendMessage,
  conversation: Conversation,
  friendKey: string,
): FriendGame | undefined {
  const { id, content, hidden, isMine } = challenge;
  if (content.type !== "challenge") return undefined;
  const answer = findMove(conversation[isMine ? "theirs" : "mine"].answer, id);
  const over = (atMs: number, mine: Hand, theirs: Hand | undefined): FriendGame => {
    const outcome = theirs === undefined ? "forfeited" : compareHands(mine, theirs);
    return { id, atMs, is: "over", mine, theirs, outcome };
  };
  if (hidden !== undefined) {
    return answer === undefined
      ? { id, atMs: challenge.atMs, is: "their turn", mine: hidden.hand }
      : over(answer.atMs, hidden.hand, answer.content.hand);
  }
  if (answer === undefined) return { id, atMs: challenge.atMs, is: "my turn" };
  const reveal = findMove(conversation.theirs.reveal, id);
  return reveal?.content.type === "reveal"
    ? over(reveal.atMs, answer.content.hand, unseal(friendKey, content.seal, reveal.content))
    : { id, atMs: answer.atMs, is: "being revealed", mine: answer.content.hand };
}
