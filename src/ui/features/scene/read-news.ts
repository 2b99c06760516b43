/** Finds the activities that the scene has not been given yet. */

import type { NeighbourView } from "../../../nara/view/view.ts";
import type { Activity } from "../../base/activity.ts";
import { outdatedAfterMs } from "./scene-queue.ts";
import { hasScene, type News, onePerActor, sceneOf } from "./scenes.ts";

/** Neighbours greet a nara while its birth is still being shown. */
const justStartedMs = 45_000;

/**
 * The returned function gives the news since its last call. Its first call gives only unread mail, the news
 * of a nara that has just started, and the results of what the user has just asked for on another page.
 */
export function createNewsReader() {
  let seenIds: ReadonlySet<string> | undefined;
  return (activities: readonly Activity[], startedAtMs: number, nowMs: number): readonly News[] => {
    const seenBefore = seenIds;
    const playable = activities.filter(hasScene);
    seenIds = new Set(playable.map(({ id }) => id));
    return playable.flatMap((news) => {
      if (seenBefore?.has(news.id)) return [];
      // Mail may have waited for days, and zines carry old events. Both count from their arrival.
      if (news.mail !== undefined) return news.mail.isUnread ? { ...news, atMs: nowMs } : [];
      if (news.type === "zine") return seenBefore ? { ...news, atMs: nowMs } : [];
      const isRequested =
        (news.type === "postcard-home" || (news.type === "checkpoint" && news.isMine)) &&
        nowMs - news.atMs < outdatedAfterMs;
      const isNew = seenBefore !== undefined || nowMs - startedAtMs < justStartedMs || isRequested;
      // Neighbours also report what happened before my nara started.
      return isNew && news.atMs >= startedAtMs ? news : [];
    });
  };
}

/** A neighbour's trend is a state and has no event. The returned function gives the changes since its last call. */
export function createTrendReader() {
  let trends: ReadonlyMap<string, string> = new Map();
  return (neighbours: readonly NeighbourView[], nowMs: number): readonly News[] => {
    const before = trends;
    trends = new Map(neighbours.map(({ name, trend }) => [name, trend]));
    return neighbours
      .filter(({ name, trend }) => trend !== (before.get(name) ?? trend))
      .map(({ name, trend }) => ({
        type: "trend",
        id: `trend ${name} ${nowMs}`,
        atMs: nowMs,
        actor: name,
        isMine: false,
        isJoined: trend !== "",
      }));
  };
}

/** For this long, news about my nara alone is preferred to later news of a crowd, such as greetings. */
const personalNewsMs = 10_000;
const sameCrowdMs = 60_000;

/** The latest news about my nara, except mail; several pieces if neighbours did the same within a minute. */
export function latestNews(activities: readonly Activity[]): readonly News[] {
  const mine = activities
    .filter(hasScene)
    .filter(({ isMine, mail, type }) => isMine && mail === undefined && type !== "zine");
  const last = mine.at(-1);
  if (last === undefined) return [];
  const isCrowd = (news: News): boolean => sceneOf(news).crowd !== undefined;
  const latest =
    mine.findLast((news) => !isCrowd(news) && last.atMs - news.atMs < personalNewsMs) ?? last;
  if (!isCrowd(latest)) return [latest];
  return onePerActor(
    mine.filter(({ type, atMs }) => type === latest.type && latest.atMs - atMs < sameCrowdMs),
  );
}
