/**
 * Rock-paper-scissors between two friends, which can take days. A game is one move from each, and is
 * derived from the conversation alone. Friends trust each other, so a move carries its hand openly.
 * The view withholds the friend's hand until the user has chosen one.
 */
import { compareHands, type Hand } from "../../base/hands.ts";
import type { Score } from "../rock-paper-scissors/games-view.ts";
import { type Conversation, compareMessages, type FriendMessage } from "./conversations.ts";

export type FriendGame = { readonly id: string; readonly atMs: number } & (
  | { readonly is: "my turn" }
  | { readonly is: "their turn"; readonly mine: Hand }
  | {
      readonly is: "over";
      readonly mine: Hand;
      readonly theirs: Hand;
      readonly outcome: keyof Score;
    }
);

export interface GameRecord {
  readonly game: FriendGame;
  /** The move that put the game into its present state. */
  readonly lastMove: FriendMessage;
  /** Includes this game and all before it. */
  readonly score: Score;
}

interface Hands {
  mine?: Hand | undefined;
  theirs?: Hand | undefined;
}

export const noScore: Score = { won: 0, lost: 0, drawn: 0 };

/** In the order of their last moves. */
export function listGames({ mine, theirs }: Conversation): readonly GameRecord[] {
  const games = new Map<string, Hands & { lastMove: FriendMessage }>();
  for (const move of [...mine.move, ...theirs.move].sort(compareMessages)) {
    if (move.content.type !== "move") continue;
    const { game: id = move.id, hand = move.hidden?.hand } = move.content;
    const side = move.isMine ? "mine" : "theirs";
    const earlier = games.get(id);
    // Two devices of one user can both move while offline. The first move counts, for both friends.
    if (earlier?.[side] !== undefined) continue;
    games.delete(id);
    games.set(id, { ...earlier, [side]: hand, lastMove: move });
  }
  let score = noScore;
  return [...games].map(([id, { lastMove, ...hands }]) => {
    const game = toGame(id, lastMove.atMs, hands);
    if (game.is === "over") score = { ...score, [game.outcome]: score[game.outcome] + 1 };
    return { game, lastMove, score };
  });
}

/** The game that waits for the user, or else one that waits for the friend, or else the latest. */
export function findCurrentGame(records: readonly GameRecord[]): FriendGame | undefined {
  const games = records.map(({ game }) => game);
  return (
    games.find(({ is }) => is === "my turn") ??
    games.find(({ is }) => is === "their turn") ??
    games.at(-1)
  );
}

function toGame(id: string, atMs: number, { mine, theirs }: Hands): FriendGame {
  if (mine === undefined) return { id, atMs, is: "my turn" };
  if (theirs === undefined) return { id, atMs, is: "their turn", mine };
  return { id, atMs, is: "over", mine, theirs, outcome: compareHands(mine, theirs) };
}
