/**
 * Selects the news that Home's headline tells while no scene has played. People come before
 * residents: what another person chose to do is news for a week, and all else for an hour.
 */
import type { Activity } from "../../../app/activity/activity.ts";
import { hasUser, type NaraNames } from "../../naras/names.ts";
import { outdatedAfterMs } from "./scene-queue.ts";
import { hasScene, invitesReply, type News, onePerActor, sceneOf } from "./scenes.ts";

export interface HeadlineContext extends Pick<NaraNames, "kindOf"> {
  readonly myName: string;
  readonly nowMs: number;
}

const hourMs = 3_600_000;
/** Individual news (such as a tease) is preferred to group news (such as howdys) that is up to this much newer. */
const personalNewsMs = 10_000;
const sameCrowdMs = 60_000;

export function isStale(news: News, { kindOf, myName, nowMs }: HeadlineContext): boolean {
  const isChosen = news.type !== "tease" || !news.isOwnIdea;
  const isPersonal = kindOf(news.actor) === "person" && isChosen && invitesReply(news, myName);
  return nowMs - news.atMs >= (isPersonal ? 7 * 24 * hourMs : hourMs);
}

/**
 * Returns the latest news about the user's nara, excluding mail and zines. Unless something has just
 * happened, that of people is preferred. The result has several items if several neighbours did the
 * same thing within a minute.
 */
export function latestNews(
  activities: readonly Activity[],
  context: HeadlineContext,
): readonly News[] {
  const all = activities
    .filter(hasScene)
    .filter(({ isMine, mail, type }) => isMine && mail === undefined && type !== "zine")
    .filter((news) => !isStale(news, context));
  const ofPeople = all.filter(({ actor }) => hasUser(context.kindOf(actor)));
  const isLive = all.some(({ atMs }) => context.nowMs - atMs < outdatedAfterMs);
  const mine = isLive || ofPeople.length === 0 ? all : ofPeople;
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
