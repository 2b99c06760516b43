/** View models for friends, conversations and invitations. All times are Unix milliseconds. */

import type { TextBy } from "../../../nara/base/authorship.ts";
import { msOf } from "../../../nara/base/nanoseconds.ts";
import type { CharacterId } from "../../base/characters.ts";
import { maxFriends } from "../../base/mail-limits.ts";
import type { DreamPicture } from "../../user-data/dream-picture.ts";
import type { NaraGate } from "../gate.ts";
import type { Score } from "../rock-paper-scissors/rock-paper-scissors.ts";
import {
  blockedCards,
  blockedNaras,
  type Friend,
  type FriendsContext,
  isBlocked,
  listFriends,
  listOpenInvitations,
  listRequests,
  refusesFriendRequests,
} from "./contacts.ts";
import {
  type Conversations,
  compareMessages,
  type FriendGame,
  type FriendMessage,
  findCurrentGame,
  type GameRecord,
  isRefused,
  latestOf,
  listGames,
  type MailState,
  noScore,
} from "./conversations.ts";
import type { FriendProfile } from "./current-card.ts";
import { fullCodeOf, type Invitation, shortCodeOf } from "./invitation.ts";
import type { NaraCard } from "./mail.ts";
import type { Mailbox, MailboxState } from "./mailbox.ts";
import { type Pats, readPats } from "./pats.ts";

export type { FriendGame, MailboxState, MailState, NaraCard };

/**
 * A message between this nara and a friend.
 *
 * @category View
 */
export interface FriendMessageView {
  readonly id: string;
  /** The friend's public key, for both incoming and outgoing messages. */
  readonly key: string;
  readonly type: "accept" | "letter" | "wave" | "tease" | "move";
  readonly atMs: number;
  readonly isMine: boolean;
  readonly state: MailState;
  /** For a letter, its text. For a move in a game, the game's id. Empty for other types. */
  readonly text: TextBy<"subject">;
  /** The dream picture attached to a letter. `text` is then its caption. */
  readonly dream?: DreamPicture | undefined;
}

/** A game in a conversation. It is listed at the position of its last move. */
export interface GameEntry {
  readonly type: "game";
  readonly id: string;
  readonly atMs: number;
  readonly game: FriendGame;
  /** The cumulative score after this game. */
  readonly score: Score;
}

export type ConversationEntry = FriendMessageView | GameEntry;

export interface ConversationView {
  /** Letters and games, oldest first. */
  readonly entries: readonly ConversationEntry[];
  readonly hasEarlier: boolean;
}

/**
 * A friend, with a summary of the conversation.
 *
 * @category View
 */
export interface FriendView extends NaraCard {
  readonly sinceMs: number;
  /**
   * The state of the friendship. `invited`: this nara has accepted an invitation, and the inviter
   * has not responded yet. `rejected`: the friend's mailbox has refused this nara's latest message,
   * and the friend has sent none since. `deleted`: the friend's nara has been deleted from the
   * server. The conversation stays, but nothing more can be sent.
   */
  readonly standing: "friend" | "invited" | "rejected" | "deleted";
  /**
   * The presence of a friend in another village. Null for a friend in this village, or while
   * unknown.
   */
  readonly elsewhere: "awake" | "asleep" | null;
  /**
   * The trend (a fashion, drawn as a hat) that a friend in another village follows. For a friend in
   * this village, see the neighbour's status instead.
   */
  readonly hat?:
    | { readonly trend: TextBy<"subject">; readonly trendEmoji: TextBy<"subject"> }
    | undefined;
  readonly unreadLetters: number;
  readonly lastLetter: FriendMessageView | null;
  /** The state of the latest message that this nara has sent, of any type. */
  readonly lastSentState: MailState | undefined;
  /** The game waiting for the user, or else one waiting for the friend, or else the latest game. */
  readonly game: FriendGame | null;
  /** The latest finished game. */
  readonly lastResult: Extract<FriendGame, { state: "over" }> | null;
  readonly score: Score;
  /** The total number of messages of each type that each side has sent. */
  readonly counts: Readonly<
    Record<"letter" | "wave" | "tease", { readonly mine: number; readonly theirs: number }>
  >;
  /** Changes whenever the conversation changes. */
  readonly revision: number;
}

/**
 * An invitation to become friends.
 *
 * @category View
 */
export interface InvitationView {
  /** The invitation code for the link. It contains the secret. */
  readonly code: string;
  readonly from: NaraCard;
  readonly expiresAtMs: number;
}

/**
 * A nara that the user has blocked, or a friend that the server's operator has blocked.
 *
 * @category View
 */
export interface BlockedView extends Pick<NaraCard, "key" | "name"> {
  /**
   * The nara's profile at the time of blocking, if it was known. A deleted nara has none, and
   * neither has a stranger while `FriendsView.hidesStrangers` is true.
   */
  readonly card?: NaraCard | undefined;
  /** The story character, if the nara is a resident of this server. */
  readonly character?: CharacterId | undefined;
  /** True if only the operator has blocked the nara, so that the user cannot unblock it. */
  readonly isByOperator?: boolean;
}

/**
 * Friends, invitations and blocked naras.
 *
 * @category View
 */
export interface FriendsView extends Pats {
  /** The friends who are not blocked, oldest friendship first. */
  readonly all: readonly FriendView[];
  /**
   * The unexpired invitations that this nara has created. `askedKey` is the recipient of a friend
   * request, and undefined for a link.
   */
  readonly invitations: readonly (InvitationView & {
    readonly askedKey: string | undefined;
    readonly acceptedCount: number;
  })[];
  /** Whether the limit of friends is reached, so that nobody can accept these invitations. */
  readonly isFull: boolean;
  /** Incoming friend requests. */
  readonly requests: readonly InvitationView[];
  /**
   * Whether the server is configured to hide naras that are not friends, which disables friend
   * requests.
   */
  readonly hidesStrangers: boolean;
  readonly blocked: readonly BlockedView[];
  /** Recent messages from friends, oldest first. The text of letters is omitted. */
  readonly news: readonly FriendMessageView[];
  /** The number of unread letters from friends. */
  readonly unreadLetters: number;
  readonly mailbox: MailboxState;
}

interface FriendsViewDeps {
  readonly conversations: Conversations;
  readonly mailbox: Mailbox;
  readonly gate: NaraGate;
  profileOf(card: NaraCard): FriendProfile;
  characterOf(name: string, key: string): CharacterId | undefined;
  myCard(): NaraCard;
}

const maxNews = 30;

export function toMessageView(
  conversations: Conversations,
  key: string,
  message: FriendMessage,
): FriendMessageView {
  const { id, atMs, isMine, content } = message;
  const state = conversations.stateOf(key, message);
  const view = { id, key, type: content.type, atMs, isMine, state };
  if (content.type === "letter")
    return { ...view, text: content.text, ...(content.dream && { dream: content.dream }) };
  return { ...view, text: content.type === "move" ? (content.game ?? id) : "" };
}

/**
 * Returns the last `count` letters and games, or more if that is needed to include the first unread
 * letter and the entry `firstShownId`.
 */
export function conversationView(
  conversations: Conversations,
  key: string,
  count: number,
  firstShownId = "",
): ConversationView {
  const conversation = conversations.with(key);
  const { all, byId, unread } = conversation;
  const games = new Map(listGames(conversation).map((record) => [record.lastMove, record]));
  const isLetter = ({ content }: FriendMessage): boolean => content.type === "letter";
  const [firstNeeded] = [...unread]
    .filter(isLetter)
    .concat(byId.get(firstShownId) ?? [])
    .sort(compareMessages);
  const entries: ConversationEntry[] = [];
  // Iterate from the end, so that the cost does not depend on the number of earlier letters.
  const earlier = all.findLast((message) => {
    const record = games.get(message);
    if (record === undefined && !isLetter(message)) return false;
    const isOptional = firstNeeded === undefined || compareMessages(message, firstNeeded) < 0;
    if (entries.length >= count && isOptional) return true;
    entries.push(record ? gameEntry(record) : toMessageView(conversations, key, message));
    return false;
  });
  return { entries: entries.reverse(), hasEarlier: earlier !== undefined };
}

/**
 * Builds the entry of a game. It takes the id of the last move, so that a page treats each new
 * state of the game as a new entry.
 */
const gameEntry = ({ game, lastMove, score }: GameRecord): GameEntry => ({
  type: "game",
  id: lastMove.id,
  atMs: game.atMs,
  game,
  score: { ...score },
});

export const invitationView = (invitation: Invitation): InvitationView => ({
  code: fullCodeOf(invitation),
  from: invitation.from,
  expiresAtMs: invitation.expiresAtMs,
});

/**
 * Builds the view of an invitation that this nara created. Uses the short code if there is a server
 * to resolve it.
 */
export const ownInvitationView = (invitation: Invitation, mailbox: Mailbox): InvitationView => ({
  ...invitationView(invitation),
  ...(mailbox.state() !== "none" && { code: shortCodeOf(invitation) }),
});

function friendView(friend: Friend, deps: FriendsViewDeps): FriendView {
  const { card, sinceMs, secret } = friend;
  const { conversations } = deps;
  const conversation = conversations.with(card.key);
  const { mine, theirs, unread, revision } = conversation;
  const count = (type: FriendMessageView["type"]) => ({
    mine: mine[type].length,
    theirs: theirs[type].length,
  });
  const games = listGames(conversation);
  const lastResult = games.map(({ game }) => game).findLast((game) => game.state === "over");
  const [lastLetter] = latestOf([mine.letter, theirs.letter], 1);
  const [lastSent] = latestOf(Object.values(mine), 1);
  const lastSentState = lastSent && conversations.stateOf(card.key, lastSent);
  const [lastReceived] = latestOf(Object.values(theirs), 1);
  // The friend has not seen a refused message, so the Lamport clock cannot order these two.
  const isRejected = isRefused(lastSentState) && (lastSent?.atMs ?? 0) >= (lastReceived?.atMs ?? 0);
  const standing = isRejected ? "rejected" : secret === undefined ? "friend" : "invited";
  return {
    ...deps.profileOf(card),
    sinceMs,
    lastSentState,
    standing: deps.gate.standingOf(card) === "deleted" ? "deleted" : standing,
    unreadLetters: [...unread].filter(({ content }) => content.type === "letter").length,
    lastLetter:
      lastLetter === undefined ? null : toMessageView(conversations, card.key, lastLetter),
    game: findCurrentGame(games) ?? null,
    lastResult: lastResult ? { ...lastResult } : null,
    score: { ...(games.at(-1)?.score ?? noScore) },
    counts: { letter: count("letter"), wave: count("wave"), tease: count("tease") },
    revision,
  };
}

function newsOf(conversations: Conversations, friends: readonly NaraCard[]): FriendMessageView[] {
  let news: { readonly key: string; readonly message: FriendMessage }[] = [];
  for (const { key } of friends) {
    // Once the list is full, only a message that is as new as its oldest can enter it.
    const sinceMs = news.at(-maxNews)?.message.atMs ?? -Infinity;
    const received = latestOf(Object.values(conversations.with(key).theirs), maxNews);
    for (const message of received) if (message.atMs >= sinceMs) news.push({ key, message });
    news = news.sort((a, b) => a.message.atMs - b.message.atMs).slice(-maxNews);
  }
  return news
    .map(({ key, message }) => toMessageView(conversations, key, message))
    .map((view) => (view.type === "letter" ? { ...view, text: "", dream: undefined } : view));
}

export function friendsView(nara: FriendsContext, deps: FriendsViewDeps): FriendsView {
  const { userData, clock } = nara;
  const { conversations, gate, mailbox, myCard } = deps;
  const [nowMs, hidesStrangers] = [msOf(clock.nowNs()), refusesFriendRequests(nara)];
  // The gate would omit a blocked friend, but its messages must not be counted either.
  const friends = listFriends(userData);
  const blocked = new Set(friends.filter(({ card }) => gate.standingOf(card) === "blocked"));
  const all = friends
    .filter((friend) => !blocked.has(friend))
    .map((friend) => friendView(friend, deps));
  return {
    all,
    invitations: listOpenInvitations(userData, nowMs).map((invitation) => ({
      ...ownInvitationView({ ...invitation, from: myCard() }, mailbox),
      askedKey: invitation.askedKey,
      acceptedCount: invitation.redeemedBy.length,
    })),
    isFull: friends.length >= maxFriends,
    hidesStrangers,
    requests: listRequests(userData)
      .filter(({ expiresAtMs }) => expiresAtMs > nowMs && !hidesStrangers)
      .map(invitationView),
    blocked: [
      ...userData.entries(blockedNaras).map(([key, name]) => ({
        key,
        name,
        card: userData.get(blockedCards, key),
        character: deps.characterOf(name, key),
      })),
      ...[...blocked].flatMap(({ card: { key, name } }) =>
        isBlocked(userData, key) ? [] : { key, name, isByOperator: true },
      ),
    ],
    news: newsOf(conversations, all),
    unreadLetters: all.reduce((sum, friend) => sum + friend.unreadLetters, 0),
    ...readPats(userData),
    mailbox: mailbox.state(),
  };
}
