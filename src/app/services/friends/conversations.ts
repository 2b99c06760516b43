/**
 * Stores the messages between the user and each friend, and maintains an incremental index, so that
 * adding a message does not reprocess the earlier ones.
 *
 * Each conversation is ordered by a Lamport clock, with the message id as the tie-breaker. A reply
 * therefore follows everything that its author had seen, and both friends see the same order on all
 * devices, regardless of their wall clocks.
 */

import * as v from "valibot";
import { compareHands, type Hand } from "../../base/hands.ts";
import { signedMailSchema, timeSchema } from "../../base/schemas.ts";
import { sendResults } from "../../base/server-api.ts";
import { collection } from "../../user-data/records.ts";
import type { Transaction, UserData } from "../../user-data/user-data.ts";
import type { Score } from "../rock-paper-scissors/rock-paper-scissors.ts";
import { contentSchema, type MessageContent, maxSequence, sequenceSchema } from "./mail.ts";

const messageSchema = v.object({
  sequence: sequenceSchema,
  /** The wall-clock time, for display only. */
  atMs: timeSchema,
  isMine: v.boolean(),
  content: contentSchema,
  /**
   * The mail as its sender signed it, as proof for an abuse report. Present only in received
   * letters.
   */
  signed: v.optional(signedMailSchema),
});
export type FriendMessage = v.InferOutput<typeof messageSchema> & { readonly id: string };

const storedStates = [...sendResults, "unconfirmed", "delivered", "read"] as const;
/**
 * The delivery state of a message.
 *
 * | state | direction | meaning |
 * |---|---|---|
 * | pending | outgoing | the message has not reached the server yet |
 * | sent, no-mailbox, erased | outgoing | the server's last response |
 * | full, too-many-friends, quota, server-full | outgoing | the server has refused the message because of a limit, and the nara keeps trying |
 * | rejected | outgoing | the friend's mailbox has refused the only copy, so the message never arrives |
 * | unconfirmed | outgoing | the friend's mailbox has refused a copy, but another may have arrived, or may still |
 * | delivered | outgoing | the friend has sent a signed receipt |
 * | unread, read | incoming | whether the user has seen the message |
 *
 * @category View
 * @useDeclaredType
 */
export type MailState = (typeof storedStates)[number] | "pending" | "unread";

/** Immutable records. Both `messages` and `messageStates` are keyed by `messageRecordId`. */
export const messages = collection("messages", messageSchema);
export const messageStates = collection("message-states", v.picklist(storedStates));
/**
 * A lower bound for each conversation's Lamport clock, by the friend's public key. This nara may
 * have deleted or lost a conversation that the friend still has. The bound makes new messages sort
 * after the old ones in the friend's copy.
 */
export const sequenceFloors = collection("sequence-floors", sequenceSchema);

export const messageRecordId = (friendKey: string, id: string): string => `${friendKey} ${id}`;

/**
 * Names the local value that marks a message of which no copy has left this device. It is not
 * synced, because other devices cannot know that.
 */
export const unsentMark = (friendKey: string, id: string): string =>
  `unsent ${messageRecordId(friendKey, id)}`;

/** Returns whether the friend's mailbox has refused the last attempt to send a message. */
export const isRefused = (state: MailState | undefined): boolean =>
  state === "rejected" || state === "unconfirmed";

/** A game cannot go on without its move, so the outbox never gives up on one. */
export const mayAbandon = ({ content }: FriendMessage): boolean => content.type !== "move";

export interface Conversation {
  /** All messages, oldest first. */
  readonly all: FriendMessage[];
  /** The messages of `all`, partitioned by author (`mine`, `theirs`) and by type. */
  readonly mine: MessagesByType;
  readonly theirs: MessagesByType;
  readonly byId: Map<string, FriendMessage>;
  /** The messages that the outbox still tries to deliver. */
  readonly undelivered: Set<FriendMessage>;
  readonly unread: Set<FriendMessage>;
  /** Incremented on every change. */
  revision: number;
}
type MessagesByType = Record<MessageContent["type"], FriendMessage[]>;

export const compareMessages = (a: FriendMessage, b: FriendMessage): number =>
  a.sequence - b.sequence || (a.id < b.id ? -1 : 1);

/** Merges sorted lists, and returns the last `count` messages, oldest first. */
export const latestOf = (lists: readonly FriendMessage[][], count: number): FriendMessage[] =>
  // V8's `flatMap` is many times slower than `concat`, and this runs five times for each friend.
  ([] as FriendMessage[])
    .concat(...lists.map((list) => list.slice(-count)))
    .sort(compareMessages)
    .slice(-count);

/** An index of the stored messages, by friend. */
export interface Conversations {
  /** Returns the live index of a conversation. Callers must not mutate it. */
  with(friendKey: string): Conversation;
  /** Returns a message's state, which is `pending` or `unread` until another is stored. */
  stateOf(friendKey: string, message: FriendMessage): MailState;
  /** Returns the current value of a conversation's Lamport clock. */
  sequenceOf(friendKey: string): number;
  /** Appends an outgoing message with the next sequence number. */
  append(
    transaction: Transaction,
    friendKey: string,
    draft: Omit<FriendMessage, "sequence" | "isMine">,
  ): FriendMessage;
}

export function indexConversations(userData: UserData): Conversations {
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
      const isAbandoned = state === "rejected" && mayAbandon(message);
      if (state === "delivered" || state === "read" || isAbandoned) unsettled.delete(message);
      else unsettled.add(message);
    }
  };

  const indexMessages = (friendKey: string, ids: readonly string[]): void => {
    const { all, mine, theirs, byId, revision } = conversationWith(friendKey);
    // An id that is already indexed means that the message was deleted, or that two devices both
    // stored it. Both cases are rare, so rebuild the index.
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
    with: conversationWith,
    stateOf,
    sequenceOf,
    append(
      transaction: Transaction,
      friendKey: string,
      { id, ...draft }: Omit<FriendMessage, "sequence" | "isMine">,
    ): FriendMessage {
      const sequence = Math.min(sequenceOf(friendKey) + 1, maxSequence);
      const message = { ...draft, sequence, isMine: true };
      transaction.set(messages, messageRecordId(friendKey, id), message);
      transaction.setLocal(unsentMark(friendKey, id), "true");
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

/** Inserts a message in order. Searches from the end, where new messages usually belong. */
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
 * A game of rock-paper-scissors between two friends, which can take days. A game consists of one
 * move from each player, and is derived from the conversation alone. Friends trust each other, so
 * the chosen hand is sent openly. The view hides the friend's hand until the user has chosen.
 *
 * @category View
 */
export type FriendGame = { readonly id: string; readonly atMs: number } & (
  | { readonly state: "my turn" }
  | { readonly state: "their turn"; readonly mine: Hand }
  | {
      readonly state: "over";
      readonly mine: Hand;
      readonly theirs: Hand;
      readonly outcome: keyof Score;
    }
);

export interface GameRecord {
  readonly game: FriendGame;
  /** The move that produced the game's current state. */
  readonly lastMove: FriendMessage;
  /** The cumulative score up to and including this game. */
  readonly score: Score;
}

interface Hands {
  mine?: Hand;
  theirs?: Hand;
}

export const noScore: Score = { won: 0, lost: 0, drawn: 0 };

/** Returns the games of a conversation, ordered by their last move. */
export function listGames({ mine, theirs }: Conversation): readonly GameRecord[] {
  const games = new Map<string, Hands & { lastMove: FriendMessage }>();
  for (const move of [...mine.move, ...theirs.move].sort(compareMessages)) {
    if (move.content.type !== "move") continue;
    const { game: id = move.id, hand } = move.content;
    const side = move.isMine ? "mine" : "theirs";
    const earlier = games.get(id);
    // A user can make two moves in one game, on two offline devices. Only the first move counts.
    if (earlier?.[side] !== undefined) continue;
    games.delete(id);
    games.set(id, { ...earlier, [side]: hand, lastMove: move });
  }
  let score = noScore;
  return [...games].map(([id, { lastMove, ...hands }]) => {
    const game = toGame(id, lastMove.atMs, hands);
    if (game.state === "over") score = { ...score, [game.outcome]: score[game.outcome] + 1 };
    return { game, lastMove, score };
  });
}

/**
 * Returns the first of these that exists: a game waiting for the user, a game waiting for the
 * friend, the latest game.
 */
export function findCurrentGame(records: readonly GameRecord[]): FriendGame | undefined {
  const games = records.map(({ game }) => game);
  return (
    games.find(({ state }) => state === "my turn") ??
    games.find(({ state }) => state === "their turn") ??
    games.at(-1)
  );
}

function toGame(id: string, atMs: number, { mine, theirs }: Hands): FriendGame {
  if (mine === undefined) return { id, atMs, state: "my turn" };
  if (theirs === undefined) return { id, atMs, state: "their turn", mine };
  return { id, atMs, state: "over", mine, theirs, outcome: compareHands(mine, theirs) };
}
