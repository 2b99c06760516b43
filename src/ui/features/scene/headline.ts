/**
 * Selects the news that Home's headline tells while no scene has played. People come before
 * residents: what another person chose to do is news for a week, and all else for an hour. A
 * tease also earns its author a place on the hill while it is news.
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

/** Returns the naras whose tease of the user's nara is still news, the latest first. */
export function listTeasers(
  activities: readonly Activity[],
  context: HeadlineContext,
): readonly string[] {
  const teases = activities
    .filter(hasScene)
    .filter(({ type, target }) => type === "tease" && target === context.myName)
    .filter((tease) => !isStale(tease, context));
  return [...new Set(teases.sort((a, b) => b.atMs - a.atMs).map(({ actor }) => actor))];
}

/** Returns the sleepers for the hill, teasers first. The latest of those needs no free slot. */
export function pickSleepers(
  asleep: readonly string[],
  teasers: readonly string[],
  freeSlots: number,
): readonly string[] {
  const first = teasers.filter((name) => asleep.includes(name));
  const count = Math.max(freeSlots, Math.min(1, first.length));
  return [...new Set([...first, ...asleep])].slice(0, count);
}
