/**
 * A priority queue that decides which news is played next, and when. News is an activity, such as a
 * tease, that can be played as a short animation (a scene) in the page's drawing area (the stage).
 *
 * Actions of humans are played as soon as possible. All other news is "ambient". After the first
 * minute of a visit, ambient news is throttled to one scene every 30 seconds. The same ambient
 * content is not repeated within half an hour.
 */
import { jokeKeyOf } from "../../../nara/events/quips.ts";
import type { RecentLines } from "../../naras/spoken-lines.ts";
import { invitesReply, isAddressedTo, type News, narasIn, onePerActor, sceneOf } from "./scenes.ts";

export interface SceneQueueDeps {
  readonly myName: string;
  readonly recentLines: RecentLines;
  /** Returns the maximum number of neighbours in one scene. */
  maxCrowd(): number;
  /** Returns true if the neighbour belongs to a human. */
  isPerson(name: string): boolean;
  isFriend(name: string): boolean;
  /** Returns when the user opened the page or last returned to it. */
  visitStartMs(): number;
}

/** The TTL of queued news. Older news is not played, and appears only in the diary. */
export const outdatedAfterMs = 60_000;
/** The shorter TTL of ambient news that does not involve the user's nara. */
const othersOutdatedAfterMs = 30_000;
/** Ambient scenes are not throttled during this initial part of a visit. */
const livelyForMs = 60_000;
/** While throttled, the time from the start of a scene to the start of the next ambient scene. */
const calmIntervalMs = 30_000;
/** The minimum pause between two scenes. */
const sceneGapMs = 1000;
/**
 * A new scene replaces the button with which the user can reply to the previous one. So for this long
 * from the start of such a scene, only news that may interrupt it is played.
 */
const replyWindowMs = 18_000;
/**
 * After a scene of howdys, further howdys get no scene for this long. Neighbours answer a hey_there
 * one after another, and would otherwise cause a series of similar scenes.
 */
const greetingCooldownMs = 60_000;
const maxQueueLength = 50;

/**
 * Who caused the news, from highest to lowest priority: the user, another human acting on the
 * user's nara, another human, or no human.
 */
const origins = ["user", "person-to-me", "person", "ambient"] as const;
type Origin = (typeof origins)[number];

interface QueuedNews {
  readonly news: News;
  readonly origin: Origin;
}

export function createSceneQueue(deps: SceneQueueDeps) {
  const { myName, recentLines } = deps;
  let queued: readonly QueuedNews[] = [];
  /**
   * The recently played goodbyes. They are used to drop late news about a nara that has already
   * left.
   */
  let goodbyes: readonly News[] = [];
  let current: { readonly origin: Origin; readonly endMs: number } = {
    origin: "ambient",
    endMs: 0,
  };
  let ambientAtMs = 0;
  let replyEndsAtMs = 0;
  let howdysResumeAtMs = 0;

  const startsAtMs = ({ origin }: QueuedNews): number => {
    if (origin === "user") return 0;
    if (origin === "ambient") return Math.max(replyEndsAtMs, ambientAtMs);
    const interrupts = origin === "person-to-me" && rankOf(current.origin) > rankOf(origin);
    return interrupts ? 0 : Math.max(replyEndsAtMs, current.endMs + sceneGapMs);
  };

  const isPlayable = ({ news, origin }: QueuedNews, nowMs: number): boolean => {
    const { type, actor, target, atMs, isMine } = news;
    const isMinor = origin === "ambient" && !isMine && type !== "goodbye";
    if (nowMs - atMs >= (isMinor ? othersOutdatedAfterMs : outdatedAfterMs)) return false;
    if (type === "howdy" && nowMs < howdysResumeAtMs) return false;
    if (goodbyes.some((chau) => [actor, target].includes(chau.actor) && atMs <= chau.atMs))
      return false;
    const mayRepeat = origin === "user" || (origin !== "ambient" && type !== "postcard-carried");
    return mayRepeat || !recentLines.has(repetitionKeyOf(news));
  };

  /**
   * Returns the entry with the highest priority. Entries are ordered by origin. Within one origin,
   * news about the user's nara comes first. Goodbyes come next, because a nara that has left stays
   * on the stage until its goodbye is played.
   */
  const peek = (): QueuedNews | undefined => {
    const priority = ({ news, origin }: QueuedNews): number =>
      4 * rankOf(origin) +
      (isAddressedTo(news, myName) ? 0 : news.isMine ? 1 : news.type === "goodbye" ? 2 : 3);
    return queued.toSorted((a, b) => priority(a) - priority(b))[0];
  };

  const nextAmbientMs = (origin: Origin, nowMs: number, endMs: number): number => {
    // Do not throttle after an action of the user, so that the reaction to it is played promptly.
    const isLively = origin === "user" || nowMs - deps.visitStartMs() < livelyForMs;
    return isLively ? endMs + sceneGapMs : nowMs + calmIntervalMs;
  };

  /**
   * Records the news as recently played, and removes the joke from a tease if that joke was shown
   * recently. Only teases by humans are affected, because repeated ambient teases are not played.
   */
  const withoutRepeatedJoke = (news: News): News =>
    recentLines.take([repetitionKeyOf(news)]) === undefined && news.type === "tease"
      ? { ...news, reason: "" }
      : news;

  return {
    add(news: News): void {
      queued = [...queued, { news, origin: originOf(news, deps) }];
      if (queued.length <= maxQueueLength) return;
      const oldestAmbient = queued.findIndex(({ origin }) => origin === "ambient");
      queued = queued.toSpliced(Math.max(0, oldestAmbient), 1);
    },
    remove(isUnwanted: (news: News) => boolean): void {
      queued = queued.filter(({ news }) => !isUnwanted(news));
    },
    /**
     * Dequeues the news to play now, which may interrupt the current scene. Returns several items
     * if several naras did the same thing, and undefined if nothing is due.
     */
    next(nowMs: number): readonly News[] | undefined {
      queued = queued.filter((entry) => isPlayable(entry, nowMs));
      const entry = peek();
      if (entry === undefined || nowMs < startsAtMs(entry)) return undefined;
      const { news, origin } = entry;
      const { crowd, durationMs } = sceneOf(news);
      const isAlike = (other: QueuedNews): boolean =>
        other.news.type === news.type &&
        other.news.isMine === news.isMine &&
        other.origin === origin;
      const together = crowd === undefined ? [entry] : queued.filter(isAlike);
      const played = onePerActor(together.map((other) => other.news)).slice(0, deps.maxCrowd());
      // Also remove the actors' other news of the same type, so that several letters or waves from
      // one nara yield one scene.
      queued = queued.filter(
        (other) => !isAlike(other) || !played.some(({ actor }) => actor === other.news.actor),
      );
      if (news.type === "howdy") howdysResumeAtMs = nowMs + greetingCooldownMs;
      if (news.type === "goodbye")
        goodbyes = [...goodbyes.filter(({ atMs }) => nowMs - atMs < outdatedAfterMs), ...played];
      current = { origin, endMs: nowMs + durationMs };
      replyEndsAtMs = invitesReply(news, myName) ? nowMs + replyWindowMs : 0;
      ambientAtMs = nextAmbientMs(origin, nowMs, current.endMs);
      return played.map(withoutRepeatedJoke);
    },
    /** Returns when to call `next` again, or undefined if the queue is empty. */
    nextAtMs(): number | undefined {
      const entry = peek();
      return entry && startsAtMs(entry);
    },
    /** Returns true if the nara takes part in any queued news. */
    hasNewsOf: (name: string) => queued.some(({ news }) => narasIn(news).includes(name)),
  };
}

const rankOf = (origin: Origin): number => origins.indexOf(origin);

function originOf(news: News, { myName, isPerson, isFriend }: SceneQueueDeps): Origin {
  if (news.mail !== undefined) return "person-to-me";
  const byActor = (): Origin => {
    if (news.actor === myName) return "user";
    if (!isPerson(news.actor)) return "ambient";
    return news.isMine ? "person-to-me" : "person";
  };
  switch (news.type) {
    case "tease":
      return news.isOwnIdea ? "ambient" : byActor();
    case "game":
      return news.isPlayedByUser ? "user" : byActor();
    case "wave":
    case "stamp":
    case "goodbye":
    case "postcard-home":
    case "postcard-carried":
      return byActor();
    case "checkpoint":
      return news.isMine ? "person" : "ambient";
    case "arrival":
      // Only a friend's arrival has priority, because in a large village a stranger arrives every
      // few seconds.
      return isFriend(news.actor) ? "person" : "ambient";
    default:
      return "ambient";
  }
}

/**
 * Returns the key by which repeated scenes are detected: what the news says, or else its type,
 * actor and target.
 */
function repetitionKeyOf(news: News): string {
  if (news.type === "tease" && news.reason !== "") return jokeKeyOf(news);
  if (news.type === "zine") return `rumour ${news.rumour.actor} ${news.rumour.target}`;
  return "card" in news ? news.card.message : `${news.type} ${news.actor} ${news.target}`;
}
