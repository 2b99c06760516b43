/**
 * Applies incoming mail to the user data. Only friends can write, and only a valid invitation makes a
 * sender a friend. Mail from blocked naras is discarded. Applying the same mail twice has no further effect.
 */
import type { SignedMail } from "../../base/schemas.ts";
import { sha256Hex } from "../../codec/sha256.ts";
import type { Transaction, UserData } from "../../user-data/user-data.ts";
import {
  deleteRequestFrom,
  findFriend,
  friendRequests,
  friendships,
  invitations,
  isBlocked,
  listFriends,
  listRequests,
  profiles,
  redemptions,
} from "./contacts.ts";
import {
  type Conversations,
  messageRecordId,
  messageStates,
  messages,
  sequenceFloors,
} from "./conversations.ts";
import { maxFriends, maxRequests } from "./limits.ts";
import type { Mail } from "./mail.ts";

export interface MailContext {
  readonly userData: UserData;
  readonly conversations: Conversations;
  readonly transaction: Transaction;
  /** When the server received the mail, or else this nara. Unix milliseconds. */
  readonly receivedAtMs: number;
  /** The mail as its sender signed it. */
  readonly signed: SignedMail;
}

/**
 * @param mail its signature and the name of its sender must have been verified
 * @returns whether the sender is owed a receipt, which is also the case for a duplicate
 */
export function applyMail(mail: Mail, context: MailContext): boolean {
  const { userData, conversations, transaction, receivedAtMs } = context;
  const { id, from, content, sequence } = mail;
  if (isBlocked(userData, from.key)) return false;
  if (content.type === "ask") {
    const others = listRequests(userData).filter((request) => request.from.key !== from.key);
    // A nickname is free text, which a stranger must not be able to deliver.
    const request = {
      from: { ...from, nickname: "" },
      secret: content.secret,
      expiresAtMs: content.expiresAtMs,
    };
    transaction.set(friendRequests, "all", [...others, request].slice(-maxRequests));
    return false;
  }
  if (!findFriend(userData, from.key) && !redeemInvitation(mail, context)) return false;
  transaction.set(profiles, from.key, from);
  const { byId } = conversations.with(from.key);
  if (content.type === "receipt") {
    for (const delivered of content.ids.filter((messageId) => byId.get(messageId)?.isMine))
      transaction.set(messageStates, messageRecordId(from.key, delivered), "delivered");
    if (sequence > conversations.sequenceOf(from.key))
      transaction.set(sequenceFloors, from.key, sequence);
    return false;
  }
  if (byId.has(id)) return true;
  const message = { sequence, atMs: Math.min(mail.atMs, receivedAtMs), isMine: false, content };
  const proof = content.type === "letter" && { signed: context.signed };
  transaction.set(messages, messageRecordId(from.key, id), { ...message, ...proof });
  if (content.type === "move" && content.game) finishLegacyGame(mail, content.game, context);
  return true;
}

/** @returns whether the sender has become a friend */
function redeemInvitation({ from, secret }: Mail, context: MailContext): boolean {
  const { userData, transaction, receivedAtMs } = context;
  const invitation = secret === undefined ? undefined : userData.get(invitations, secret);
  const redemption = `${secret} ${from.key}`;
  const isValid =
    invitation !== undefined &&
    receivedAtMs <= invitation.expiresAtMs &&
    (invitation.askedKey ?? from.key) === from.key &&
    !userData.get(redemptions, redemption);
  if (!isValid || listFriends(userData).length >= maxFriends) return false;
  transaction.set(redemptions, redemption, true);
  transaction.set(friendships, from.key, { card: from, sinceMs: receivedAtMs });
  deleteRequestFrom(userData, transaction, from.key);
  for (const [id, { askedKey }] of userData.entries(invitations))
    if (askedKey === from.key) transaction.delete(invitations, id);
  return true;
}

/** A challenge of version 0.2 did not carry its hand, so the hand is sent when the friend has moved. */
function finishLegacyGame({ from, sequence }: Mail, game: string, context: MailContext): void {
  const { conversations, transaction, receivedAtMs: atMs } = context;
  const { byId } = conversations.with(from.key);
  const hidden = byId.get(game)?.hidden;
  if (hidden === undefined) return;
  // The id is deterministic, so two devices that receive the same answer create the same message.
  const id = sha256Hex(`reveal ${hidden.nonce}`).slice(0, 32);
  const content = { type: "move", game, hand: hidden.hand } as const;
  if (!byId.has(id)) conversations.append(transaction, from.key, { id, atMs, content }, sequence);
}
