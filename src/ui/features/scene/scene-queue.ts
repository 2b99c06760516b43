/**
 * Decides which news is played next, and when. What people do is played at once. Everything else is
 * ambient: after the first minute of a visit it is played once per half minute, and never twice in half an hour.
 */
import type { RecentLines } from "../../base/spoken-lines.ts";
import { isAddressedTo, type News, narasIn, onePerActor, sceneOf } from "./scenes.ts";

export interface SceneQueueDeps {
  readonly myName: string;
  readonly recentLines: RecentLines;
  /** How many neighbours fit on the hill. */
  maxCrowd(): number;
  /** Whether a person is behind this neighbour. */
  isPerson(name: string): boolean;
  isFriend(name: string): boolean;
  /** When the page was opened, or the user returned to it. */
  visitStartMs(): number;
}

/** Older news is only told in the diary. */
export const outdatedAfterMs = 60_000;
/** The same for ambient news about other naras. */
const othersOutdatedAfterMs = 30_000;
const livelyForMs = 60_000;
/** From the start of a scene to the start of the next ambient one, after the lively minute. */
const calmIntervalMs = 30_000;
/** Between two scenes. */
const pauseMs = 1000;
/** After a person has addressed my nara, this leaves time to reply even in the lively minute. */
const replyPauseMs = 10_000;
/** Neighbours answer a hey_there one after the other. The later ones come to the hill without a scene. */
const greetingPauseMs = 60_000;
const maxWaiting = 50;

/** In order of priority: the user did it, a person did it to my nara, a person did it, or it is ambient. */
const origins = ["user", "person-to-me", "person", "ambient"] as const;
type Origin = (typeof origins)[number];

interface QueuedNews {
  readonly news: News;
  readonly origin: Origin;
}

export function createSceneQueue(deps: SceneQueueDeps) {
  const { myName, recentLines } = deps;
  let waiting: readonly QueuedNews[] = [];
  /** The goodbyes that were played. News from before them may still arrive. */
  let goodbyes: readonly News[] = [];
  let current: { readonly origin: Origin; readonly endMs: number } = {
    origin: "ambient",
    endMs: 0,
  };
  let ambientAtMs = 0;
  let greetedAtMs = Number.NEGATIVE_INFINITY;

  const startsAtMs = ({ origin }: QueuedNews): number => {
    if (origin === "ambient") return ambientAtMs;
    const interrupts =
      origin === "user" || (origin === "person-to-me" && rankOf(current.origin) > rankOf(origin));
    return interrupts ? 0 : current.endMs + pauseMs;
  };

  const isPlayable = ({ news, origin }: QueuedNews, nowMs: number): boolean => {
    const { type, actor, target, atMs, isMine } = news;
    const isMinor = origin === "ambient" && !isMine && type !== "goodbye";
    if (nowMs - atMs >= (isMinor ? othersOutdatedAfterMs : outdatedAfterMs)) return false;
    if (type === "howdy" && nowMs - greetedAtMs < greetingPauseMs) return false;
    if (goodbyes.some((chau) => [actor, target].includes(chau.actor) && atMs <= chau.atMs))
      return false;
    const mayRepeat = origin === "user" || (origin !== "ambient" && type !== "postcard-carried");
    return mayRepeat || !recentLines.has(lineOf(news));
  };

  /** Among ambient news, my nara comes first. A goodbye is next, because its nara waits on the hill until then. */
  const first = (): QueuedNews | undefined => {
    const priority = ({ news, origin }: QueuedNews): number =>
      4 * rankOf(origin) +
      (isAddressedTo(news, myName) ? 0 : news.isMine ? 1 : news.type === "goodbye" ? 2 : 3);
    return waiting.toSorted((a, b) => priority(a) - priority(b))[0];
  };

  const nextAmbientMs = (origin: Origin, nowMs: number, endMs: number): number => {
    // Reactions to what the user did are not delayed.
    const isLively = origin === "user" || nowMs - deps.visitStartMs() < livelyForMs;
    if (!isLively) return nowMs + calmIntervalMs;
    return endMs + (origin === "person-to-me" ? replyPauseMs : pauseMs);
  };

  /** Records the line. A person's tease is played even if its joke was told recently, but without the joke. */
  const withoutRepeatedJoke = (news: News): News =>
    recentLines.take([lineOf(news)]) === undefined && news.type === "tease"
      ? { ...news, joke: "" }
      : news;

  return {
    add(news: News): void {
      waiting = [...waiting, { news, origin: originOf(news, deps) }];
      if (waiting.length <= maxWaiting) return;
      const oldestAmbient = waiting.findIndex(({ origin }) => origin === "ambient");
      waiting = waiting.toSpliced(Math.max(0, oldestAmbient), 1);
    },
    /** The news to play now; several pieces if a crowd does the same. It may interrupt the current scene. */
    next(nowMs: number): readonly News[] | undefined {
      waiting = waiting.filter((entry) => isPlayable(entry, nowMs));
      const entry = first();
      if (entry === undefined || nowMs < startsAtMs(entry)) return undefined;
      const { news, origin } = entry;
      const { crowd, lastsMs } = sceneOf(news);
      const isAlike = (other: QueuedNews): boolean =>
        other.news.type === news.type &&
        other.news.isMine === news.isMine &&
        other.origin === origin;
      const together = crowd === undefined ? [entry] : waiting.filter(isAlike);
      const played = onePerActor(together.map((other) => other.news)).slice(0, deps.maxCrowd());
      // Several letters or waves of one nara are one scene.
      waiting = waiting.filter(
        (other) => !isAlike(other) || !played.some(({ actor }) => actor === other.news.actor),
      );
      if (news.type === "howdy") greetedAtMs = nowMs;
      if (news.type === "goodbye")
        goodbyes = [...goodbyes.filter(({ atMs }) => nowMs - atMs < outdatedAfterMs), ...played];
      current = { origin, endMs: nowMs + lastsMs };
      ambientAtMs = nextAmbientMs(origin, nowMs, current.endMs);
      return played.map(withoutRepeatedJoke);
    },
    /** When `next` should be called. Undefined if nothing waits. */
    nextAtMs(): number | undefined {
      const entry = first();
      return entry && startsAtMs(entry);
    },
    /** Whether this nara takes part in news that waits. */
    hasNewsOf: (name: string) => waiting.some(({ news }) => narasIn(news).includes(name)),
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
      // In a large village, some stranger opens a page every few seconds.
      return isFriend(news.actor) ? "person" : "ambient";
    default:
      return "ambient";
  }
}

/** What would make a scene a repetition: its text, or else who does what to whom. */
function lineOf(news: News): string {
  if (news.type === "tease" && news.joke !== "") return news.joke;
  if (news.type === "zine") return news.rumour;
  return "card" in news ? news.card.message : `${news.type} ${news.actor} ${news.target}`;
}
