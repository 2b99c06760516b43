/**
 * The circle is all that a person has with others: friends, their history, invitations, and who is muted. It is
 * one document on the device, so a letter and its state are stored together or not at all.
 */
import * as v from "valibot";
import { hands } from "../../base/hands.ts";
import { invitationSchema } from "./invitation.ts";
import {
  cardSchema,
  deedSchema,
  keySchema,
  type NaraCard,
  parseAs,
  timeSchema,
  tokenSchema,
} from "./mail.ts";
import { leavingResults } from "./messages.ts";

/**
 * | state | of | meaning |
 * |---|---|---|
 * | waiting | my mail | it is only on this device |
 * | kept, full, no-mailbox, refused | my mail | the last answer of the post office (messages.ts) |
 * | delivered | my mail | the friend has signed a receipt. Until then it is sent again and again |
 * | unread, read | their mail | whether the person has seen it |
 */
const mailStates = ["waiting", ...leavingResults, "delivered", "unread", "read"] as const;

const entrySchema = v.object({
  id: tokenSchema,
  atMs: timeSchema,
  isMine: v.boolean(),
  deed: deedSchema,
  state: v.picklist(mailStates),
  /** Of my challenge. It is not sent before the friend has answered. */
  hidden: v.optional(v.object({ hand: v.picklist(hands), nonce: tokenSchema })),
});
export type HistoryEntry = v.InferOutput<typeof entrySchema>;
export type MailState = HistoryEntry["state"];

const friendSchema = v.object({
  card: cardSchema,
  sinceMs: timeSchema,
  /** Of the invitation that this nara has accepted, until the inviter has answered; else "". */
  secret: v.string(),
  /** The oldest first. Nothing leaves it, so an id is enough to know a copy. */
  history: v.array(entrySchema),
});
export type Friend = v.InferOutput<typeof friendSchema>;

const ownInvitationSchema = v.object({
  secret: tokenSchema,
  expiresAtMs: timeSchema,
  /** The key of the one nara that was asked; "" for a link. */
  askedKey: v.string(),
  /** A key can use it once, so a removed friend cannot return with it. */
  usedBy: v.array(keySchema),
});

const circleSchema = v.object({
  friends: v.array(friendSchema),
  /** The friendships that the person has ended, so that an older copy of the circle does not bring them back. */
  removed: v.array(v.object({ key: keySchema, sinceMs: timeSchema })),
  invitations: v.array(ownInvitationSchema),
  /** The invitations of naras that have asked this one. */
  requests: v.array(invitationSchema),
  muted: v.array(v.object({ key: keySchema, name: v.string() })),
  /** The latest pats of readers, the oldest first. */
  pats: v.array(v.object({ atMs: timeSchema, count: v.number(), isRead: v.boolean() })),
  patCount: v.number(),
  /** It has made or accepted an invitation. Until then, it must not replace a mailbox from another device. */
  hasMailbox: v.boolean(),
  /** See `Mailbox`. It belongs to this device, and does not move. */
  push: v.string(),
});
export type Circle = v.InferOutput<typeof circleSchema>;

export const emptyCircle = (): Circle => ({
  ...{ friends: [], removed: [], invitations: [], requests: [], muted: [], pats: [] },
  ...{ patCount: 0, hasMailbox: false, push: "" },
});

/** Undefined if the text is damaged. */
export const readCircle = (json: string): Circle | undefined => parseAs(circleSchema, json);

export const friendIn = ({ friends }: Circle, key: string): Friend | undefined =>
  friends.find(({ card }) => card.key === key);

/** People tell their friends apart by name, so no second key gets the name of a friend. */
export const isNameTaken = ({ friends }: Circle, { key, name }: NaraCard): boolean =>
  friends.some(({ card }) => card.name === name && card.key !== key);

export const isMutedIn = ({ muted }: Circle, key: string): boolean =>
  muted.some((one) => one.key === key);

/** Adds an entry in order of time. @returns false if the history has it already */
export function addEntry({ history }: Friend, entry: HistoryEntry): boolean {
  if (history.some(({ id }) => id === entry.id)) return false;
  history.splice(history.findLastIndex(({ atMs }) => atMs <= entry.atMs) + 1, 0, entry);
  return true;
}

/** Adds what the circle lacks from another copy of it, such as a backup. What either has ended stays ended. */
export function mergeInto(circle: Circle, other: Circle): void {
  const lacking = <Item>(
    mine: readonly Item[],
    theirs: readonly Item[],
    idOf: (item: Item) => unknown,
  ) => theirs.filter((item) => !mine.some((one) => idOf(one) === idOf(item)));
  for (const theirs of other.friends) {
    const friend = friendIn(circle, theirs.card.key);
    if (friend === undefined) circle.friends.push(theirs);
    else {
      friend.sinceMs = Math.max(friend.sinceMs, theirs.sinceMs);
      for (const entry of theirs.history) mergeEntry(friend, entry);
    }
  }
  circle.removed.push(
    ...lacking(circle.removed, other.removed, ({ key, sinceMs }) => key + sinceMs),
  );
  circle.friends = circle.friends.filter(
    ({ card, sinceMs }) =>
      !circle.removed.some((one) => one.key === card.key && one.sinceMs >= sinceMs),
  );
  for (const theirs of other.invitations) {
    const mine = circle.invitations.find(({ secret }) => secret === theirs.secret);
    if (mine === undefined) circle.invitations.push(theirs);
    else {
      mine.expiresAtMs = Math.min(mine.expiresAtMs, theirs.expiresAtMs);
      mine.usedBy = [...new Set([...mine.usedBy, ...theirs.usedBy])];
    }
  }
  circle.requests.push(...lacking(circle.requests, other.requests, ({ secret }) => secret));
  circle.muted.push(...lacking(circle.muted, other.muted, ({ key }) => key));
  circle.patCount = Math.max(circle.patCount, other.patCount);
  circle.hasMailbox ||= other.hasMailbox;
}

function mergeEntry(friend: Friend, entry: HistoryEntry): void {
  const known = friend.history.find(({ id }) => id === entry.id);
  if (known === undefined) addEntry(friend, entry);
  else if (entry.state === "delivered" || entry.state === "read") known.state = entry.state;
}
