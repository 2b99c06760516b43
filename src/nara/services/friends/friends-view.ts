/** What a page shows about friends. Times are Unix milliseconds. */
import { msOf } from "../../base/nanoseconds.ts";
import { jokeKeyOfReason } from "../../events/gestures.ts";
import type { ServiceContext } from "../../runtime/service.ts";
import type { DreamPicture } from "../../user-data/dream-picture.ts";
import type { UserData } from "../../user-data/user-data.ts";
import type { Score } from "../rock-paper-scissors/rock-paper-scissors.ts";
import {
  blockedCards,
  blockedNaras,
  type Friend,
  findFriend,
  isBlocked,
  listFriends,
  listOpenInvitations,
  listRequests,
  type Pats,
  readPats,
} from "./contacts.ts";
import {
  type Conversations,
  compareMessages,
  type FriendGame,
  type FriendMessage,
  findCurrentGame,
  type GameRecord,
  latestOf,
  listGames,
  type MailState,
  noScore,
} from "./conversations.ts";
import type { FarFriend, FarFriends } from "./far-friends.ts";
import { fullCodeOf, type Invitation, shortCodeOf } from "./invitation.ts";
import type { NaraCard } from "./mail.ts";
import type { Mailbox, PostOfficeState } from "./mailbox.ts";

export type { FriendGame, MailState, NaraCard, PostOfficeState };

/** Something that one of two friends has done. */
export interface MomentView {
  readonly id: string;
  /** The key of the friend, also if this nara has done it. */
  readonly key: string;
  readonly type: FriendMessage["content"]["type"];
  readonly atMs: number;
  readonly isMine: boolean;
  readonly state: MailState;
  /** The text of a letter, the key of the joke of a tease (events/gestures.ts), or the id of a game. */
  readonly text: string;
  /** The picture in a letter, whose text is then the caption. */
  readonly dream?: DreamPicture | undefined;
}

/** A game, at the position of its last move. */
export interface GameEntry {
  readonly type: "game";
  readonly id: string;
  readonly atMs: number;
  readonly game: FriendGame;
  /** After this game. */
  readonly score: Score;
}

export type ConversationEntry = MomentView | GameEntry;

export interface ConversationView {
  /** Letters and games, oldest first. */
  readonly entries: readonly ConversationEntry[];
  readonly hasEarlier: boolean;
}

export interface FriendView extends NaraCard {
  readonly sinceMs: number;
  /** `invited`: this nara has accepted, and has not heard from the friend yet. `refused`: the friend takes no mail from it. */
  readonly standing: "friend" | "invited" | "refused";
  /** How it is in the other village in which it lives. Null for a neighbour, and while that is not known. */
  readonly elsewhere: "awake" | "asleep" | null;
  /** Of a friend in another village. That of a neighbour is in its own view. */
  readonly hat?: FarFriend["hat"];
  readonly isBlocked: boolean;
  readonly unreadLetters: number;
  readonly lastLetter: MomentView | null;
  /** The state of the latest message that this nara has sent, of any type. */
  readonly lastSentState: MailState | undefined;
  /** The game in which it is my turn, or else the friend's, or else the latest one. */
  readonly game: FriendGame | null;
  /** The latest game that is over. */
  readonly lastResult: Extract<FriendGame, { is: "over" }> | null;
  readonly score: Score;
  /** How often each has done it, in all their time. */
  readonly counts: Readonly<
    Record<"letter" | "wave" | "tease", { readonly mine: number; readonly theirs: number }>
  >;
  /** It changes with each change of their history. */
  readonly revision: number;
}

export interface InvitationView {
  /** For the link (invitation.ts). It is secret. */
  readonly code: string;
  readonly from: NaraCard;
  readonly expiresAtMs: number;
}

export interface BlockedView extends Pick<NaraCard, "key" | "name"> {
  /** From the time of blocking. Undefined if it was unknown, or is that of a hidden stranger. */
  readonly card?: NaraCard | undefined;
}

export interface FriendsView extends Pats {
  /** In the order in which they became friends. */
  readonly all: readonly FriendView[];
  /** Those of this nara that have not expired. `askedKey` is undefined for a link. */
  readonly invitations: readonly (InvitationView & {
    readonly askedKey: string | undefined;
    readonly acceptedCount: number;
  })[];
  /** Of naras that have asked this one. */
  readonly requests: readonly InvitationView[];
  /** The server hides strangers, so there are no friend requests. */
  readonly hidesStrangers: boolean;
  readonly blocked: readonly BlockedView[];
  /** What friends who are not blocked have done lately, the oldest first. Letters have no text here. */
  readonly news: readonly MomentView[];
  /** Of friends who are not blocked. */
  readonly unreadLetters: number;
  readonly postOffice: PostOfficeState;
}

interface ViewSources {
  readonly conversations: Conversations;
  readonly farFriends: FarFriends;
  readonly mailbox: Mailbox;
  myCard(): NaraCard;
}

const maxNews = 30;

export function momentOf(
  conversations: Conversations,
  key: string,
  message: FriendMessage,
): MomentView {
  const { id, atMs, isMine, content } = message;
  const state = conversations.stateOf(key, message);
  const moment = { id, key, type: content.type, atMs, isMine, state };
  if (content.type === "letter")
    return { ...moment, text: content.text, ...(content.dream && { dream: content.dream }) };
  if (content.type === "tease") return { ...moment, text: jokeKeyOfReason("random", id) ?? "" };
  return { ...moment, text: content.type === "move" ? (content.game ?? id) : "" };
}

/** The last `count` letters and games, extended back to the first unread letter. */
export function conversationView(
  conversations: Conversations,
  key: string,
  count: number,
): ConversationView {
  const conversation = conversations.with(key);
  const { all, unread } = conversation;
  const games = new Map(listGames(conversation).map((record) => [record.lastMove, record]));
  const isLetter = ({ content }: FriendMessage): boolean => content.type === "letter";
  const [firstUnread] = [...unread].filter(isLetter).sort(compareMessages);
  const entries: ConversationEntry[] = [];
  // Walks back from the end, so that the cost does not depend on the number of earlier letters.
  const earlier = all.findLast((message) => {
    const record = games.get(message);
    if (record === undefined && !isLetter(message)) return false;
    const isBeforeUnread = firstUnread === undefined || compareMessages(message, firstUnread) < 0;
    if (entries.length >= count && isBeforeUnread) return true;
    entries.push(record ? gameEntry(record) : momentOf(conversations, key, message));
    return false;
  });
  return { entries: entries.reverse(), hasEarlier: earlier !== undefined };
}

/** Has the id of its last move, so that a page treats each new state of a game as a new entry. */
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

/** An invitation of this nara. A short code needs a server that stores the rest. */
export const ownInvitationView = (invitation: Invitation, mailbox: Mailbox): InvitationView => ({
  ...invitationView(invitation),
  ...(mailbox.state() !== "none" && { code: shortCodeOf(invitation) }),
});

function friendView(friend: Friend, userData: UserData, sources: ViewSources): FriendView {
  const { card, sinceMs, secret } = friend;
  const { conversations, farFriends } = sources;
  const conversation = conversations.with(card.key);
  const { mine, theirs, unread, revision } = conversation;
  const far = farFriends.of(card);
  const count = (type: MomentView["type"]) => ({
    mine: mine[type].length,
    theirs: theirs[type].length,
  });
  const games = listGames(conversation);
  const lastResult = games.map(({ game }) => game).findLast((game) => game.is === "over");
  const [lastLetter] = latestOf([mine.letter, theirs.letter], 1);
  const [lastSent] = latestOf(Object.values(mine), 1);
  const lastSentState = lastSent && conversations.stateOf(card.key, lastSent);
  return {
    ...card,
    aura: far?.aura ?? card.aura,
    sinceMs,
    elsewhere: far === undefined ? null : far.isAwake ? "awake" : "asleep",
    ...(far?.hat && { hat: { ...far.hat } }),
    lastSentState,
    standing:
      lastSentState === "rejected" ? "refused" : secret === undefined ? "friend" : "invited",
    isBlocked: isBlocked(userData, card.key),
    unreadLetters: [...unread].filter(({ content }) => content.type === "letter").length,
    lastLetter: lastLetter === undefined ? null : momentOf(conversations, card.key, lastLetter),
    game: findCurrentGame(games) ?? null,
    lastResult: lastResult ? { ...lastResult } : null,
    score: { ...(games.at(-1)?.score ?? noScore) },
    counts: { letter: count("letter"), wave: count("wave"), tease: count("tease") },
    revision,
  };
}

const newsOf = (conversations: Conversations, key: string): readonly MomentView[] =>
  latestOf(Object.values(conversations.with(key).theirs), maxNews)
    .map((message) => momentOf(conversations, key, message))
    .map((moment) =>
      moment.type === "letter" ? { ...moment, text: "", dream: undefined } : moment,
    );

export function friendsView(nara: ServiceContext, sources: ViewSources): FriendsView {
  const { userData, clock, settings } = nara;
  const { conversations, mailbox, myCard } = sources;
  const [nowMs, hidesStrangers] = [msOf(clock.nowNs()), settings.hidesStrangers()];
  const all = listFriends(userData).map((friend) => friendView(friend, userData, sources));
  const unblocked = all.filter((friend) => !friend.isBlocked);
  return {
    all,
    invitations: listOpenInvitations(userData, nowMs).map((invitation) => ({
      ...ownInvitationView({ ...invitation, from: myCard() }, mailbox),
      askedKey: invitation.askedKey,
      acceptedCount: invitation.redeemedBy.length,
    })),
    hidesStrangers,
    requests: listRequests(userData)
      .filter(({ expiresAtMs }) => expiresAtMs > nowMs && !hidesStrangers)
      .map(invitationView),
    blocked: userData.entries(blockedNaras).map(([key, name]) => ({
      key,
      name,
      card:
        hidesStrangers && !findFriend(userData, key) ? undefined : userData.get(blockedCards, key),
    })),
    news: unblocked
      .flatMap(({ key }) => newsOf(conversations, key))
      .sort((a, b) => a.atMs - b.atMs)
      .slice(-maxNews),
    unreadLetters: unblocked.reduce((sum, friend) => sum + friend.unreadLetters, 0),
    ...readPats(userData),
    postOffice: mailbox.state(),
  };
}
