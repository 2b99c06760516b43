/**
 * The activity feed: what has happened around my nara, as typed facts without wording. It is the only place
 * that interprets the timeline, the postcards and the news of friends. The scene, the diary and the album
 * read it (docs/explanation/living-scene.md).
 */
import type { GameResult } from "../../nara/services/rock-paper-scissors/rock-paper-scissors.ts";
import type {
  CarriedPostcard,
  FriendView,
  MomentView,
  PostcardHome,
  TimelineEntry,
} from "../../nara/view/view.ts";
import type { NaraView } from "../../nara/view/view-parts.ts";
import { compareHands, hands } from "../../worker/protocol.ts";
import { gameWith, handOf } from "./action-results.ts";
import { isBlockedName } from "./friend-names.ts";

export type Activity = ActivityBase & ActivityDetails;
export type ActivityOf<Type extends Activity["type"]> = Activity & { readonly type: Type };

interface ActivityBase {
  /** Stable for as long as the activity is in the feed. */
  readonly id: string;
  readonly atMs: number;
  /** The nara that acts, or that the activity is about. In a game, it is the opponent. */
  readonly actor: string;
  readonly target?: string;
  /** My nara takes part. */
  readonly isMine: boolean;
  /** Set if a friend has sent it. */
  readonly mail?: { readonly friendKey: string; readonly isUnread: boolean };
}

type ActivityDetails =
  | { readonly type: "howdy" | "arrival" | "goodbye" | "restart" | "missing" }
  /** The hop and the end are those of a postcard whose text my nara has not seen. The target wrote it. */
  | {
      readonly type: "wave" | "note-kept" | "postcard-hop" | "postcard-end";
      readonly target: string;
    }
  /** `joke` is a key or a text (spoken-lines.ts). `isOwnIdea`: no user has asked for the tease. */
  | {
      readonly type: "tease";
      readonly target: string;
      readonly joke: string;
      readonly isOwnIdea: boolean;
    }
  | { readonly type: "stamp"; readonly target: string; readonly stamp: string }
  | { readonly type: "postcard-home"; readonly card: PostcardHome }
  | { readonly type: "postcard-carried"; readonly card: CarriedPostcard }
  /** If a neighbour starts a game, my nara chooses the hand without its user. */
  | { readonly type: "game"; readonly game: GameResult; readonly isPlayedByUser: boolean }
  /** Only my nara's own trends come with words. */
  | { readonly type: "trend"; readonly isJoined: boolean; readonly words?: TrendWords }
  | { readonly type: "checkpoint"; readonly uptimeS: number }
  /** The actor has brought word of a tease between others. */
  | { readonly type: "zine"; readonly rumour: string }
  /** `isSealed`: some letter of this friend is unread. */
  | { readonly type: "letter"; readonly isSealed: boolean }
  | { readonly type: "new-friend" | "my-turn" }
  | { readonly type: "pats"; readonly count: number; readonly isUnread: boolean };

interface TrendWords extends Pick<TimelineEntry, "text" | "detail"> {
  /** The nara that started the trend. */
  readonly founder: string;
}

export type ActivitySources = Pick<
  NaraView,
  "me" | "neighbours" | "timeline" | "postcards" | "friends" | "mesh"
>;

/**
 * Oldest first, without what blocked naras did.
 *
 * @param earlier timeline entries that were stored at the last visit
 */
export function listActivities(
  view: ActivitySources,
  earlier: readonly TimelineEntry[] = [],
): readonly Activity[] {
  const { me, postcards, friends } = view;
  const fromTimeline = [...earlier, ...view.timeline].flatMap(
    (entry) => fromEntry(entry, me.name) ?? [],
  );
  const all = [
    ...fromTimeline.filter((activity) => !isDuplicate(activity, fromTimeline, view)),
    ...postcards.home.map((card) => fromReturnedCard(card, me.name)),
    ...postcards.carriedCards.map(fromCarriedCard),
    ...friends.news.flatMap((moment) => {
      const friend = friends.all.find(({ key }) => key === moment.key);
      return (friend && fromMail(moment, friend, me.name)) ?? [];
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

export const fromReturnedCard = (card: PostcardHome, myName: string): Activity => ({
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

/** Undefined for the routine of the protocol, which is shown under the hood. */
function fromEntry(entry: TimelineEntry, myName: string): Activity | undefined {
  const { id, atMs, isMine, about, action } = entry;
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
      return { ...base, type: "game", game: gameOf(entry), isPlayedByUser: !!entry.isChallenger };
    case "trend": {
      const words = { text: entry.text, detail: entry.detail, founder: about };
      return { ...base, type: "trend", actor: myName, isJoined: action !== "leave", words };
    }
    case "social":
      return fromSocialEntry(entry);
    default:
      return undefined;
  }
}

/** The entry has my hand and the outcome, from which the other hand follows. */
function gameOf({ about: name, icon, action }: TimelineEntry): GameResult {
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

/** A restart that is reported within this time of an arrival is the same start. */
const sameStartMs = 300_000;
/** Most journeys take less than a second, but the clocks of naras differ. */
const sameJourneyMs = 15_000;

/** Neighbours also report what my nara has seen for itself: an arrival, or the journey of a postcard. */
function isDuplicate(
  { type, actor, target, atMs }: Activity,
  all: readonly Activity[],
  { me, postcards }: ActivitySources,
): boolean {
  const isWithin = (spanMs: number, otherMs: number) => Math.abs(otherMs - atMs) < spanMs;
  if (type === "restart") {
    return all.some(
      (other) =>
        other.type === "arrival" && other.actor === actor && isWithin(sameStartMs, other.atMs),
    );
  }
  if (type !== "postcard-hop" && type !== "postcard-end") return false;
  if (actor === me.name || (type === "postcard-end" && target === me.name)) return true;
  return postcards.carriedCards.some(
    (card) => card.from.name === target && isWithin(sameJourneyMs, card.atMs),
  );
}

/** Undefined for a move in an earlier game, and while a game waits for the friend. */
function fromMail(moment: MomentView, friend: FriendView, myName: string): Activity | undefined {
  const { id, atMs, type, text } = moment;
  const mail = { friendKey: friend.key, isUnread: moment.state === "unread" };
  const base = { id, atMs, actor: friend.name, target: myName, isMine: true, mail };
  if (type === "letter") return { ...base, type, isSealed: friend.unreadLetters > 0 };
  if (type === "wave") return { ...base, type };
  if (type === "tease") return { ...base, type, joke: text, isOwnIdea: false };
  if (type === "accept") return { ...base, type: "new-friend" };
  const game = [friend.game, friend.lastResult].find((candidate) => candidate?.id === text);
  if (game?.is === "my turn") return { ...base, id: game.id, type: "my-turn" };
  if (game?.is !== "over") return undefined;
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
