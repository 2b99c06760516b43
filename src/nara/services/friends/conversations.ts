/**
 * The messages between the user and each friend, and an incremental index over them, so that adding
 * a letter does not touch the earlier ones.
 *
 * Messages are ordered by a Lamport clock for each conversation, with their id as the tie-breaker. A
 * reply therefore follows what its author has seen, both friends see the same order on all devices,
 * and wall clocks play no part.
 */
import * as v from "valibot";
import { hands } from "../../base/hands.ts";
import { signedMailSchema, timeSchema, tokenSchema } from "../../base/schemas.ts";
import { sendResults } from "../../base/server-api.ts";
import { collection } from "../../user-data/records.ts";
import type { Transaction, UserData } from "../../user-data/user-data.ts";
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

export interface Conversations {
  /** Do not mutate the result. */
  with(friendKey: string): Conversation;
  stateOf(friendKey: string, message: FriendMessage): MailState;
  /** The current value of the Lamport clock. */
  sequenceOf(friendKey: string): number;
  /** Adds my next message. @param after a sequence that is part of the same transaction */
  append(
    transaction: Transaction,
    friendKey: string,
    message: Omit<FriendMessage, "sequence" | "isMine">,
    after?: number,
  ): FriendMessage;
}

export const compareMessages = (a: FriendMessage, b: FriendMessage): number =>
  a.sequence - b.sequence || (a.id < b.id ? -1 : 1);

/** The last `count` messages of several sorted lists, oldest first. */
export const latestOf = (lists: readonly FriendMessage[][], count: number): FriendMessage[] =>
  lists
    .flatMap((list) => list.slice(-count))
    .sort(compareMessages)
    .slice(-count);

export function indexConversations(userData: UserData): Conversations {
  const conversations = new Map<string, Conversation>();

  const conversationWith = (friendKey: string): Conversation => {
    const conversation = conversations.get(friendKey) ?? emptyConversation(0);
    conversations.set(friendKey, conversation);
    return conversation;
  };

  const stateOf: Conversations["stateOf"] = (friendKey, { id, isMine }) =>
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
    with: conversationWith,
    stateOf,
    sequenceOf,
    append(transaction, friendKey, { id, ...draft }, after = 0) {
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
