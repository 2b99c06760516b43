/** Decides which news is played next, and when. One scene at a time, with a pause after each. */
import { isUrgent, type News, narasIn, onePerActor, sceneOf } from "./scenes.ts";

export interface SceneQueue {
  /** @param isAwaited the person waits to see it, so it ends any other scene */
  add(news: News, isAwaited?: boolean): void;
  /**
   * The news to play now; several if a crowd does the same. Undefined if nothing waits, or if the last
   * scene or the pause after it is not over. Urgent news ends scenes about others and zines.
   */
  next(nowMs: number): readonly News[] | undefined;
  /** When `next` should be called. Undefined if nothing waits. */
  nextAtMs(): number | undefined;
  /** Whether this nara takes part in news that waits. */
  hasNewsOf(name: string): boolean;
}

/** Older news about my nara, and older goodbyes, are only told in the timeline. */
export const outdatedAfterMs = 60_000;
/** News about other naras is skipped after this time. */
const othersOutdatedAfterMs = 30_000;
/** Pause after a scene. With longer pauses, the page falls behind the residents (daily-life.ts). */
const pauseMs = { mine: 1000, others: 1500 } as const;
/** Neighbours answer a hey_there one after the other. The later ones come to the hill without a scene. */
const greetingPauseMs = 60_000;
/** After the scene of a person, only news of people is played for this time. */
const replyPauseMs = 10_000;
const maxWaiting = 50;

/**
 * @param maxCrowd how many neighbours fit on the hill
 * @param mayBePerson whether a person may control this neighbour. Its teases and waves are rare, so they
 * come first, and leave time for a reply
 */
export const createSceneQueue = (
  myName: string,
  maxCrowd: () => number,
  mayBePerson: (name: string) => boolean = () => false,
): SceneQueue => {
  let waiting: readonly News[] = [];
  /** The goodbyes that were played. News from before them may still arrive. */
  let goodbyes: readonly News[] = [];
  let awaited: News | undefined;
  let endedAtMs = 0;
  let greetedAtMs = 0;
  let waitsForReplyUntilMs = 0;
  let mayBeInterrupted = true;

  const mayBeFromPerson = (news: News): boolean =>
    isUrgent(news, myName) && mayBePerson(news.actor);
  const startsAtMs = (news: News): number => {
    if (news === awaited || (isUrgent(news, myName) && mayBeInterrupted)) return 0;
    const afterPauseMs = endedAtMs + (news.isMine ? pauseMs.mine : pauseMs.others);
    return mayBeFromPerson(news) ? afterPauseMs : Math.max(afterPauseMs, waitsForReplyUntilMs);
  };
  const isBeforeGoodbye = ({ actor, target, atMs }: News): boolean =>
    goodbyes.some((chau) => [actor, target].includes(chau.actor) && atMs <= chau.atMs);
  const mostUrgent = (): News | undefined =>
    waiting.find((news) => news === awaited) ??
    waiting.find(mayBeFromPerson) ??
    waiting.find((news) => isUrgent(news, myName)) ??
    waiting.find(({ isMine }) => isMine) ??
    // A nara that has left stays on the hill until its goodbye is played.
    waiting.find(({ name }) => name === "chau") ??
    waiting[0];

  return {
    add(news, isAwaited) {
      if (isAwaited) awaited = news;
      waiting = [...waiting, news].slice(-maxWaiting);
    },
    next(nowMs) {
      const mayGreet = nowMs - greetedAtMs >= greetingPauseMs;
      const isRecent = ({ atMs }: News): boolean => nowMs - atMs < outdatedAfterMs;
      // A late goodbye is still played, because its nara leaves the hill.
      const isLate = ({ name, atMs, isMine }: News): boolean =>
        !isMine && name !== "chau" && nowMs - atMs >= othersOutdatedAfterMs;
      waiting = waiting.filter(
        (news) =>
          isRecent(news) &&
          !isLate(news) &&
          !isBeforeGoodbye(news) &&
          (news.name !== "howdy" || mayGreet),
      );
      const news = mostUrgent();
      if (news === undefined || nowMs < startsAtMs(news)) return undefined;
      const { crowd, lastsMs } = sceneOf(news);
      const isInSameScene = (other: News): boolean =>
        other === news ||
        (crowd !== undefined && other.name === news.name && other.isMine === news.isMine);
      const played = onePerActor(waiting.filter(isInSameScene)).slice(0, maxCrowd());
      waiting = waiting.filter(
        (other) => !played.some(({ name, actor }) => name === other.name && actor === other.actor),
      );
      if (news.name === "howdy") greetedAtMs = nowMs;
      if (news.name === "chau") goodbyes = [...goodbyes.filter(isRecent), ...played];
      endedAtMs = nowMs + lastsMs;
      waitsForReplyUntilMs = mayBeFromPerson(news) ? endedAtMs + replyPauseMs : 0;
      mayBeInterrupted = !news.isMine || news.name === "zine";
      return played;
    },
    nextAtMs() {
      const news = mostUrgent();
      return news && startsAtMs(news);
    },
    hasNewsOf: (name) => waiting.some((news) => narasIn(news).includes(name)),
  };
};
