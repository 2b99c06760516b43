/** What a page shows about friends. Times are Unix milliseconds. */
import { jokeKeyOfReason } from "../../events/joke-keys.ts";
import type { Score } from "../rock-paper-scissors/games-view.ts";
import {
  type Circle,
  type Friend,
  type HistoryEntry,
  isMutedIn,
  type MailState,
} from "./circle.ts";
import type { PostOfficeState } from "./courier.ts";
import type { FarFriend, FarFriends } from "./far-friends.ts";
import { type FriendGame, gamesWith } from "./games.ts";
import { codeOf, type Invitation } from "./invitation.ts";
import type { NaraCard } from "./mail.ts";

export type { FriendGame, MailState, NaraCard, PostOfficeState };

/** Something that one of two friends has done. */
export interface MomentView {
  readonly id: string;
  /** The key of the friend, also if this nara has done it. */
  readonly key: string;
  readonly type: HistoryEntry["deed"]["type"];
  readonly atMs: number;
  readonly isMine: boolean;
  readonly state: MailState;
  /** The text of a letter, the key of the joke of a tease (events/joke-keys.ts), or the id of a game. */
  readonly text: string;
}

export interface FriendView extends NaraCard {
  readonly sinceMs: number;
  /** `invited`: this nara has accepted, and has not heard from the friend yet. `refused`: the friend takes no mail from it. */
  readonly standing: "friend" | "invited" | "refused";
  /** How it is in the other village in which it lives. Null for a neighbour, and while that is not known. */
  readonly elsewhere: "awake" | "asleep" | null;
  /** Of a friend in another village. That of a neighbour is in its own view. */
  readonly hat?: FarFriend["hat"];
  readonly isMuted: boolean;
  readonly unreadLetters: number;
  readonly lastLetter: MomentView | null;
  /** The game in which it is my turn, or else the latest one. */
  readonly game: FriendGame | null;
  /** The latest game that is over. */
  readonly lastResult: Extract<FriendGame, { is: "over" }> | null;
  readonly score: Score;
  /** How often each has done it, in all their time. */
  readonly counts: Readonly<
    Record<"letter" | "wave" | "tease", { readonly mine: number; readonly theirs: number }>
  >;
  /** It changes with each change of their history. */
  readonly revision: string;
}

export interface InvitationView {
  /** For the link (invitation.ts). It is secret. */
  readonly code: string;
  readonly from: NaraCard;
  readonly expiresAtMs: number;
}

export interface FriendsView {
  /** In the order in which they became friends. */
  readonly all: readonly FriendView[];
  /** Those of this nara that have not expired. `askedKey` is "" for a link. */
  readonly invitations: readonly (InvitationView & {
    readonly askedKey: string;
    readonly acceptedCount: number;
  })[];
  /** Of naras that have asked this one. */
  readonly requests: readonly InvitationView[];
  readonly muted: Circle["muted"];
  /** What friends who are not muted have done lately, the oldest first. Letters have no text here. */
  readonly news: readonly MomentView[];
  /** Of friends who are not muted. */
  readonly unreadLetters: number;
  readonly pats: Circle["pats"];
  readonly patCount: number;
  readonly postOffice: PostOfficeState;
  /** See `Courier`. */
  readonly pushKey: string;
  /** As given to `setPush`. */
  readonly push: string;
}

const maxNews = 30;

export function momentOf(key: string, { id, atMs, isMine, state, deed }: HistoryEntry): MomentView {
  const moment = { id, key, type: deed.type, atMs, isMine, state };
  if (deed.type === "letter") return { ...moment, text: deed.text };
  if (deed.type === "tease") return { ...moment, text: jokeKeyOfReason("random", id) ?? "" };
  return { ...moment, text: "game" in deed ? deed.game : deed.type === "challenge" ? id : "" };
}

export const invitationView = (invitation: Invitation): InvitationView => ({
  code: codeOf(invitation),
  from: copyOf(invitation.from),
  expiresAtMs: invitation.expiresAtMs,
});

/** The circle changes in place, and a view must not. */
const copyOf = (card: NaraCard): NaraCard => ({
  ...card,
  aura: { ...card.aura },
  personality: { ...card.personality },
});

function friendView(friend: Friend, isMuted: boolean, far: FarFriend | undefined): FriendView {
  const { card, sinceMs, secret, history } = friend;
  const ofType = (type: MomentView["type"]) => history.filter(({ deed }) => deed.type === type);
  const count = (type: MomentView["type"]) => {
    const mine = ofType(type).filter(({ isMine }) => isMine).length;
    return { mine, theirs: ofType(type).length - mine };
  };
  const games = gamesWith(friend);
  const ended = (...outcomes: readonly string[]): number =>
    games.filter((game) => game.is === "over" && outcomes.includes(game.outcome)).length;
  const lastLetter = ofType("letter").at(-1);
  const isRefused = history.findLast(({ isMine }) => isMine)?.state === "refused";
  const unsettled = history.filter(({ state }) => state !== "delivered" && state !== "read");
  return {
    ...copyOf({ ...card, aura: far?.aura ?? card.aura }),
    sinceMs,
    elsewhere: far === undefined ? null : far.isAwake ? "awake" : "asleep",
    ...(far?.hat && { hat: { ...far.hat } }),
    standing: isRefused ? "refused" : secret === "" ? "friend" : "invited",
    isMuted,
    unreadLetters: ofType("letter").filter(({ state }) => state === "unread").length,
    lastLetter: lastLetter === undefined ? null : momentOf(card.key, lastLetter),
    game: games.find(({ is }) => is === "my turn") ?? games.at(-1) ?? null,
    lastResult: games.findLast((game) => game.is === "over") ?? null,
    score: { won: ended("won", "forfeited"), lost: ended("lost"), drawn: ended("drawn") },
    counts: { letter: count("letter"), wave: count("wave"), tease: count("tease") },
    revision: [history.length, ...unsettled.map(({ state }) => state)].join(),
  };
}

const newsOf = ({ card, history }: Friend): readonly MomentView[] =>
  history
    .filter(({ isMine }) => !isMine)
    .slice(-maxNews)
    .map((entry) => momentOf(card.key, entry))
    .map((moment) => (moment.type === "letter" ? { ...moment, text: "" } : moment));

export function friendsView(
  circle: Circle,
  now: Pick<FriendsView, "postOffice" | "pushKey"> & {
    myCard(): NaraCard;
    readonly farFriend: FarFriends["of"];
    readonly atMs: number;
  },
): FriendsView {
  const isOpen = ({ expiresAtMs }: Pick<Invitation, "expiresAtMs">) => expiresAtMs > now.atMs;
  const all = circle.friends.map((one) =>
    friendView(one, isMutedIn(circle, one.card.key), now.farFriend(one.card)),
  );
  return {
    all,
    invitations: circle.invitations.filter(isOpen).map(({ askedKey, usedBy, ...invitation }) => ({
      ...invitationView({ ...invitation, from: now.myCard() }),
      askedKey,
      acceptedCount: usedBy.length,
    })),
    requests: circle.requests.filter(isOpen).map(invitationView),
    muted: circle.muted.map((one) => ({ ...one })),
    news: circle.friends
      .filter(({ card }) => !isMutedIn(circle, card.key))
      .flatMap(newsOf)
      .sort((one, other) => one.atMs - other.atMs)
      .slice(-maxNews),
    unreadLetters: all.reduce((sum, one) => sum + (one.isMuted ? 0 : one.unreadLetters), 0),
    pats: circle.pats.map((one) => ({ ...one })),
    patCount: circle.patCount,
    postOffice: now.postOffice,
    pushKey: now.pushKey,
    push: circle.push,
  };
}
