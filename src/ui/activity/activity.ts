/**
 * Builds the activity feed: what has happened around the user's nara, as typed records without
 * wording. This is the only module that interprets the timeline (the nara's recent events), the
 * postcards and the mail of friends. The animation on the home page, the diary and the album all
 * consume the feed (docs/explanation/interface.md).
 */
import type { GameResult } from "../../app/services/rock-paper-scissors/rock-paper-scissors.ts";
import type {
  CarriedPostcard,
  CompletedPostcard,
  FriendMessageView,
  FriendView,
  TimelineEntry,
} from "../../app/view/view.ts";
import type { NaraView } from "../../app/view/view-parts.ts";
import { compareHands, hands } from "../../worker/protocol.ts";
import { isBlockedName } from "../contacts/friend-names.ts";
import { gameWith, handOf } from "./action-results.ts";

export type Activity = ActivityBase & ActivityDetails;
export type ActivityOf<Type extends Activity["type"]> = Activity & { readonly type: Type };

interface ActivityBase {
  /** Stable for as long as the activity is in the feed. */
  readonly id: string;
  readonly atMs: number;
  /**
   * The name of the nara that acts, or that the activity is about. In a game, the actor is the
   * opponent.
   */
  readonly actor: string;
  readonly target?: string;
  /** Whether the user's nara takes part. */
  readonly isMine: boolean;
  /** Present if the activity arrived as mail from a friend. */
  readonly mail?: { readonly friendKey: string; readonly isUnread: boolean };
}

type ActivityDetails =
  | { readonly type: "howdy" | "arrival" | "goodbye" | "restart" | "missing" }
  /**
   * `postcard-hop` means that a nara forwarded a postcard, and `postcard-end` that the postcard's
   * journey ended. For both, `target` is the postcard's author, and the text is unknown.
   */
  | {
      readonly type: "wave" | "note-kept" | "postcard-hop" | "postcard-end";
      readonly target: string;
    }
  /**
   * `joke` is either the key of a joke (spoken-lines.ts) or literal text. `isOwnIdea` is true if
   * the nara teased autonomously, and false if its user sent the tease.
   */
  | {
      readonly type: "tease";
      readonly target: string;
      readonly joke: string;
      readonly isOwnIdea: boolean;
    }
  | { readonly type: "stamp"; readonly target: string; readonly stamp: string }
  | { readonly type: "postcard-home"; readonly card: CompletedPostcard }
  | { readonly type: "postcard-carried"; readonly card: CarriedPostcard }
  /**
   * `isPlayedByUser` is false if a neighbour started the game, because the nara then chooses its
   * hand autonomously.
   */
  | { readonly type: "game"; readonly game: GameResult; readonly isPlayedByUser: boolean }
  /** `words` is present only when the user's own nara joins or leaves a trend. */
  | { readonly type: "trend"; readonly isJoined: boolean; readonly words?: TrendWords }
  /** A confidant has returned the user's note. */
  | { readonly type: "note-recovered"; readonly words: Pick<TimelineEntry, "text" | "detail"> }
  | { readonly type: "checkpoint"; readonly uptimeS: number }
  /**
   * The actor has sent a zine that contains a tease between other naras. `rumour` describes that
   * tease.
   */
  | { readonly type: "zine"; readonly rumour: string }
  /** `isSealed` is true while any letter from this friend is unread. */
  | { readonly type: "letter"; readonly isSealed: boolean }
  | { readonly type: "new-friend" | "my-turn" }
  // A pat is a click on the nara by an anonymous visitor, on its profile page or on a website that
  // embeds it.
  | { readonly type: "pats"; readonly count: number; readonly isUnread: boolean };

interface TrendWords extends Pick<TimelineEntry, "text" | "detail"> {
  /** The nara that started the trend. Undefined if it was the user's nara. */
  readonly founder: string | undefined;
}

export type ActivitySources = Pick<
  NaraView,
  "me" | "neighbours" | "timeline" | "postcards" | "friends" | "mesh"
>;

/**
 * Returns all activities, oldest first, without duplicates. Of a blocked nara's activities, only
 * mail is included.
 *
 * @param earlier timeline entries that were stored during the user's previous visit
 */
export function listActivities(
  view: ActivitySources,
  earlier: readonly TimelineEntry[] = [],
): readonly Activity[] {
  const { me, postcards, friends } = view;
  const fromTimeline = activitiesIn([...earlier, ...view.timeline], me.name);
  const all = [
    ...fromTimeline.filter((activity) => !isDuplicate(activity, fromTimeline, view)),
    ...postcards.home.map((card) => fromReturnedCard(card, me.name)),
    ...postcards.carriedCards.map(fromCarriedCard),
    ...friends.news.flatMap((message) => {
      const friend = friends.all.find(({ key }) => key === message.key);
      return (friend && fromMail(message, friend, me.name)) ?? [];
    }),
    ...friends.pats.map(({ atMs, count, isRead }): Activity => {
      const base = { id: `pats ${atMs}`, atMs, actor: me.name, isMine: true };
      return { ...base, type: "pats", count, isUnread: !isRead };
    }),
    ...fromLatestZine(view),
  ];
  return all
    .filter(({ actor, mail }) => mail !== undefined || !isBlockedName(view, actor))
    .sort((a, b) => a.atMs - b.atMs);
}

/** Returns the activities of a timeline alone, without postcards and mail. */
export const activitiesIn = (timeline: readonly TimelineEntry[], myName: string): Activity[] =>
  timeline.flatMap((entry) => fromEntry(entry, myName) ?? []);

export const fromReturnedCard = (card: CompletedPostcard, myName: string): Activity => ({
  type: "postcard-home",
  id: `postcard ${card.id}`,
  atMs: card.homeAtMs,
  actor: myName,
  isMine: true,
  card,
});

const fromCarriedCard = (card: CarriedPostcard): Activity => ({
  type: "postcard-carried",
  id: `postcard ${card.id}`,
  atMs: card.atMs,
  actor: card.from.name,
  isMine: true,
  card,
});

/**
 * Converts a timeline entry to an activity. Returns undefined for routine protocol events, which
 * only the Network page shows.
 */
function fromEntry(entry: TimelineEntry, myName: string): Activity | undefined {
  const { id, atMs, isMine, about, action } = entry;
  if (entry.kind === "social") return fromSocialEntry(entry);
  if (entry.kind === "trend") {
    const words = { text: entry.text, detail: entry.detail, founder: about };
    return { id, atMs, isMine, type: "trend", actor: myName, isJoined: action !== "leave", words };
  }
  if (entry.kind === "stash") {
    const words = { text: entry.text, detail: entry.detail };
    return { id, atMs, isMine, type: "note-recovered", actor: myName, words };
  }
  if (about === undefined) return undefined;
  const base = { id, atMs, isMine, actor: about };
  switch (entry.kind) {
    case "howdy":
      return { ...base, type: "howdy" };
    case "hey-there":
      return isMine ? undefined : { ...base, type: "arrival" };
    case "chau":
      return isMine ? undefined : { ...base, type: "goodbye" };
    case "observation":
      if (isMine || (action !== "restart" && action !== "MISSING")) return undefined;
      return { ...base, type: action === "restart" ? "restart" : "missing" };
    case "checkpoint":
      return { ...base, type: "checkpoint", uptimeS: entry.uptimeS ?? 0 };
    case "game":
      return {
        ...base,
        type: "game",
        game: gameOf(about, entry),
        isPlayedByUser: !!entry.isChallenger,
      };
    default:
      return undefined;
  }
}

/**
 * Reconstructs a game from its timeline entry. The entry holds only the rock-paper-scissors hand of
 * the user's nara and the outcome, so the opponent's hand is inferred from them.
 */
function gameOf(name: string, { icon, action }: TimelineEntry): GameResult {
  const mine = handOf(icon) ?? "rock";
  const theirs = hands.find((hand) => compareHands(mine, hand) === action);
  return gameWith(name, mine, theirs);
}

function fromSocialEntry(entry: TimelineEntry): Activity | undefined {
  const { id, atMs, isMine, actor = "", target = "" } = entry;
  const base = { id, atMs, isMine, actor, target };
  switch (entry.action) {
    case "tease":
      return { ...base, type: "tease", joke: entry.detail, isOwnIdea: !!entry.isOwnIdea };
    case "wave":
      return { ...base, type: "wave" };
    case "stamp":
      return { ...base, type: "stamp", stamp: entry.icon };
    case "journey-pass":
      return { ...base, type: "postcard-hop" };
    case "journey-complete":
      return { ...base, type: "postcard-end" };
    case "stash-stored":
      return { ...base, type: "note-kept" };
    default:
      return undefined;
  }
}

/** A restart that is reported within this time of the same nara's arrival is a duplicate. */
const sameStartMs = 300_000;
/**
 * A neighbour's report and a forwarded postcard are taken to be the same journey if they are this
 * close in time. Most journeys take less than a second. The rest allows for clock skew.
 */
const sameJourneyMs = 15_000;

/**
 * Returns whether the activity is a neighbour's report of something that the user's nara has
 * observed directly: an arrival, or the journey of a postcard.
 */
function isDuplicate(
  { type, actor, target, atMs }: Activity,
  all: readonly Activity[],
  { me, postcards }: ActivitySources,
): boolean {
  const isWithin = (spanMs: number, otherMs: number) => Math.abs(otherMs - atMs) < spanMs;
  if (type === "restart") {
    return all.some(
      (candidate) =>
        candidate.type === "arrival" &&
        candidate.actor === actor &&
        isWithin(sameStartMs, candidate.atMs),
    );
  }
  if (type !== "postcard-hop" && type !== "postcard-end") return false;
  if (actor === me.name || (type === "postcard-end" && target === me.name)) return true;
  return postcards.carriedCards.some(
    (card) => card.from.name === target && isWithin(sameJourneyMs, card.atMs),
  );
}

/**
 * Converts a message from a friend to an activity. Returns undefined for a move in an older game,
 * and for a game in which it is the friend's turn.
 */
function fromMail(
  message: FriendMessageView,
  friend: FriendView,
  myName: string,
): Activity | undefined {
  const { id, atMs, type, text } = message;
  const mail = { friendKey: friend.key, isUnread: message.state === "unread" };
  const base = { id, atMs, actor: friend.name, target: myName, isMine: true, mail };
  if (type === "letter") return { ...base, type, isSealed: friend.unreadLetters > 0 };
  if (type === "wave") return { ...base, type };
  if (type === "tease") return { ...base, type, joke: text, isOwnIdea: false };
  if (type === "accept") return { ...base, type: "new-friend" };
  const game = [friend.game, friend.lastResult].find((candidate) => candidate?.id === text);
  if (game?.state === "my turn") return { ...base, id: game.id, type: "my-turn" };
  if (game?.state !== "over") return undefined;
  const { mine, theirs, outcome } = game;
  const result = { name: friend.name, mine, theirs, outcome };
  return { ...base, id: game.id, type: "game", game: result, isPlayedByUser: true };
}

function fromLatestZine({ mesh, timeline }: ActivitySources): readonly Activity[] {
  const { lastTease } = mesh.zines;
  const tease = lastTease && timeline.find(({ id }) => id === lastTease.eventId);
  if (tease === undefined || lastTease === undefined || tease.isMine) return [];
  const base = { id: `zine ${tease.id}`, atMs: tease.atMs, actor: lastTease.from, isMine: true };
  return [{ ...base, type: "zine", rumour: tease.text }];
}
