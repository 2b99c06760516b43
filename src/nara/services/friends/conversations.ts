/**
 * The messages between the user and each friend, and an incremental index over them, so that adding
 * a letter does not touch the earlier ones.
 *
 * Messages are ordered by a Lamport clock for each conversation, with their id as the tie-breaker. A
 * reply therefore follows what its author has seen, both friends see the same order on all devices,
 * and wall clocks play no part.
 */

import * as v from "valibot";
import { signedMailSchema, timeSchema, tokenSchema } from "../../base/schemas.ts";
import { sendResults } from "../../base/server-api.ts";
import { compareHands, type Hand, hands } from "../../events/gestures.ts";
import { collection } from "../../user-data/records.ts";
import type { Transaction, UserData } from "../../user-data/user-data.ts";
import type { Score } from "../rock-paper-scissors/rock-paper-scissors.ts";
import { contentSchema, type MessageContent, maxSequence, sequenceSchema } from "./mail.ts";

export const messageSchema = v.object({
  sequence: sequenceSchema,
  /** For display only. */
  atMs: timeSchema,
  isMine: v.boolean(),
  content: contentSchema,
  /** The proof for an abuse report. Only in received letters, and absent in those that older versions stored. */
  signed: v.optional(signedMailSchema),
  /** Only in my challenges of version 0.2: the hand, which the friend has not been sent. */
  hidden: v.optional(v.object({ hand: v.picklist(hands), nonce: tokenSchema })),
});
export type FriendMessage = v.InferOutput<typeof messageSchema> & { readonly id: string };

const storedStates = [...sendResults, "delivered", "read"] as const;
/**
 * | state | of | meaning |
 * |---|---|---|
 * | pending | my message | it has not reached the server yet |
 * | sent, full, no-mailbox, rejected, erased | my message | the server's last `SendResult` |
 * | delivered | my message | the friend has signed a receipt |
 * | unread, read | their message | whether the user has seen it |
 */
export type MailState = (typeof storedStates)[number] | "pending" | "unread";

/** Immutable. The ids of this and the next collection come from `messageRecordId`. */
export const messages = collection("messages", messageSchema);
export const messageStates = collection("message-states", v.picklist(storedStates));
/**
 * A lower bound for the Lamport clock, by public key. It keeps new messages at the end of the friend's
 * history when this nara has deleted or lost its own.
 */
export const sequenceFloors = collection("sequence-floors", sequenceSchema);

export const messageRecordId = (friendKey: string, id: string): string => `${friendKey} ${id}`;

export interface Conversation {
  /** Oldest first. */
  readonly all: FriendMessage[];
  /** The same messages, split by author and type. */
  readonly mine: MessagesByType;
  readonly theirs: MessagesByType;
  readonly byId: Map<string, FriendMessage>;
  readonly undelivered: Set<FriendMessage>;
  readonly unread: Set<FriendMessage>;
  /** Increases with each change. */
  revision: number;
}
type MessagesByType = Record<MessageContent["type"], FriendMessage[]>;

export const compareMessages = (a: FriendMessage, b: FriendMessage): number =>
  a.sequence - b.sequence || (a.id < b.id ? -1 : 1);

/** The last `count` messages of several sorted lists, oldest first. */
export const latestOf = (lists: readonly FriendMessage[][], count: number): FriendMessage[] =>
  lists
    .flatMap((list) => list.slice(-count))
    .sort(compareMessages)
    .slice(-count);

export type Conversations = ReturnType<typeof indexConversations>;

export function indexConversations(userData: UserData) {
  const conversations = new Map<string, Conversation>();

  const conversationWith = (friendKey: string): Conversation => {
    const conversation = conversations.get(friendKey) ?? emptyConversation(0);
    conversations.set(friendKey, conversation);
    return conversation;
  };

  const stateOf = (friendKey: string, { id, isMine }: FriendMessage): MailState =>
    userData.get(messageStates, messageRecordId(friendKey, id)) ?? (isMine ? "pending" : "unread");

  const indexStates = (friendKey: string, ids: readonly string[]): void => {
    const conversation = conversationWith(friendKey);
    conversation.revision += 1;
    for (const message of ids.flatMap((id) => conversation.byId.get(id) ?? [])) {
      const state = stateOf(friendKey, message);
      const unsettled = message.isMine ? conversation.undelivered : conversation.unread;
      if (state === "delivered" || state === "read") unsettled.delete(message);
      else unsettled.add(message);
    }
  };

  const indexMessages = (friendKey: string, ids: readonly string[]): void => {
    const { all, mine, theirs, byId, revision } = conversationWith(friendKey);
    // A message was deleted, or two devices have both stored it. This is rare, so rebuild the index.
    if (ids.some((id) => byId.has(id))) {
      conversations.set(friendKey, emptyConversation(revision));
      indexMessages(friendKey, [...new Set([...byId.keys(), ...ids])]);
      return;
    }
    const added = ids.flatMap((id) => {
      const stored = userData.get(messages, messageRecordId(friendKey, id));
      return stored === undefined ? [] : { ...stored, id };
    });
    for (const message of added.sort(compareMessages)) {
      byId.set(message.id, message);
      insertSorted(all, message);
      insertSorted((message.isMine ? mine : theirs)[message.content.type], message);
    }
    indexStates(friendKey, ids);
  };

  userData.watch(messages, (ids) => forEachFriend(ids, indexMessages));
  userData.watch(messageStates, (ids) => forEachFriend(ids, indexStates));

  const sequenceOf = (friendKey: string): number =>
    Math.max(
      conversationWith(friendKey).all.at(-1)?.sequence ?? 0,
      userData.get(sequenceFloors, friendKey) ?? 0,
    );

  return {
    /** Do not mutate the result. */
    with: conversationWith,
    stateOf,
    /** The current value of the Lamport clock. */
    sequenceOf,
    /** Adds my next message. @param after a sequence that is part of the same transaction */
    append(
      transaction: Transaction,
      friendKey: string,
      { id, ...draft }: Omit<FriendMessage, "sequence" | "isMine">,
      after = 0,
    ): FriendMessage {
      const sequence = Math.min(Math.max(sequenceOf(friendKey), after) + 1, maxSequence);
      const message = { ...draft, sequence, isMine: true };
      transaction.set(messages, messageRecordId(friendKey, id), message);
      return { ...message, id };
    },
  };
}

function forEachFriend(
  recordIds: readonly string[],
  visit: (friendKey: string, messageIds: readonly string[]) => void,
): void {
  const groups = new Map<string, string[]>();
  for (const [friendKey = "", id = ""] of recordIds.map((recordId) => recordId.split(" "))) {
    const group = groups.get(friendKey) ?? [];
    groups.set(friendKey, group);
    group.push(id);
  }
  for (const [friendKey, ids] of groups) visit(friendKey, ids);
}

/** Searches from the end, where new messages belong. */
function insertSorted(list: FriendMessage[], message: FriendMessage): void {
  list.splice(list.findLastIndex((other) => compareMessages(other, message) < 0) + 1, 0, message);
}

const emptyConversation = (revision: number): Conversation => ({
  all: [],
  mine: { accept: [], wave: [], tease: [], letter: [], move: [] },
  theirs: { accept: [], wave: [], tease: [], letter: [], move: [] },
  byId: new Map(),
  undelivered: new Set(),
  unread: new Set(),
  revision,
});

/**
 * Rock-paper-scissors between two friends, which can take days. A game is one move from each, and is
 * derived from the conversation alone. Friends trust each other, so a move carries its hand openly.
 * The view withholds the friend's hand until the user has chosen one.
 */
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
