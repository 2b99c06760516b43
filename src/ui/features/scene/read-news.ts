/** Finds what is new in the view of a nara since the last look, as news for scenes. */

import type { Catalogue } from "../../../locales/catalogue.ts";
import type { FriendsView, MomentView, TimelineEntry } from "../../../nara/view/view.ts";
import type { NaraView } from "../../../nara/view/view-parts.ts";
import { withJoke } from "../../components/with-joke.ts";
import { outdatedAfterMs } from "./scene-queue.ts";
import { type News, onePerActor, type SceneName, sceneNameOf, sceneOf } from "./scenes.ts";

type ReadView = Pick<NaraView, "me" | "neighbours" | "timeline" | "postcards" | "mesh">;

/** Undefined if nothing is played for this entry. */
export const newsOf = (entry: TimelineEntry, myName: string): News | undefined => {
  const { kind, id, icon, atMs, isMine, about, action, detail, text, uptimeS, isOwnIdea } = entry;
  const name = sceneNameOf(kind, action);
  if (name === undefined) return undefined;
  const isOwnTrend = kind === "trend";
  const { actor = isOwnTrend ? myName : about, target = "" } = entry;
  if (actor === "" && target === "") return undefined;
  const isAboutMyPresence = isMine && ["hey-there", "chau", "observation"].includes(kind);
  // A postcard that my nara stamps, or that comes home to it, has a scene of its own.
  const isMyPostcard =
    (action === "journey-pass" && actor === myName) ||
    (action === "journey-complete" && [actor, target].includes(myName));
  if (isAboutMyPresence || isMyPostcard) return undefined;
  const eventId = entry.isEvent ? id : "";
  const words = isOwnTrend ? text : detail;
  return { name, atMs, isMine, eventId, icon, actor, target, words, uptimeS, isOwnIdea };
};

/**
 * The returned function gives the news since its last call. The first call gives only:
 * - the timeline of a nara that has just started, because others greet it while its birth is shown
 * - postcards that returned and checkpoints that my nara got a moment ago, because the person asks for
 *   them on other pages
 */
export const createNewsReader = (jokes: Catalogue["jokes"]) => {
  let seenIds: ReadonlySet<string> | undefined;
  let trends: ReadonlyMap<string, string> = new Map();
  let cards: ReadonlySet<string> | undefined;
  let zineTeaseId = "";
  let toldZineAtMs = 0;

  return (view: ReadView, nowMs: number): readonly News[] => {
    const { me, neighbours, timeline, postcards, mesh } = view;
    const seenIdsBefore = seenIds;
    const hasJustStarted = nowMs - me.lastStartAtMs < newbornMs;
    const isMyNewCheckpoint = ({ kind, about, atMs }: TimelineEntry): boolean =>
      kind === "checkpoint" && about === me.name && nowMs - atMs < outdatedAfterMs;
    const fromTimeline = timeline
      .filter((entry) =>
        seenIdsBefore ? !seenIdsBefore.has(entry.id) : hasJustStarted || isMyNewCheckpoint(entry),
      )
      // Neighbours also tell what happened before my nara started.
      .filter(({ atMs }) => atMs >= me.lastStartAtMs)
      .filter((entry) => !isStepOfCarriedCard(entry, postcards) && !repeatsArrival(entry, timeline))
      .flatMap((entry) => newsOf({ ...entry, detail: withJoke(jokes, entry) }, me.name) ?? []);
    seenIds = new Set(timeline.map(({ id }) => id));

    const trendsBefore = trends;
    trends = new Map(neighbours.map(({ name, trend }) => [name, trend]));
    const fromTrends = neighbours
      .filter(({ name, trend }) => trend !== (trendsBefore.get(name) ?? trend))
      .map(({ name, trend, trendEmoji }) => {
        const scene = trend === "" ? ("trend leave" as const) : ("trend join" as const);
        return {
          ...newsDefaults,
          name: scene,
          atMs: nowMs,
          isMine: false,
          actor: name,
          icon: trendEmoji,
        };
      });

    const cardsBefore = cards;
    cards = new Set([...postcards.home, ...postcards.carriedCards].map(({ id }) => id));
    const isNew = ({ id }: { readonly id: string }): boolean => cardsBefore?.has(id) === false;
    const justReturned = postcards.home.filter((card) =>
      cardsBefore === undefined ? nowMs - card.homeAtMs < outdatedAfterMs : isNew(card),
    );
    const fromPostcards = [
      ...justReturned.map(({ message, hops, homeAtMs }) => ({
        ...newsDefaults,
        name: "postcard-home" as const,
        atMs: homeAtMs,
        actor: me.name,
        words: message,
        route: hops,
      })),
      ...postcards.carriedCards.filter(isNew).map(({ message, hops, from }) => ({
        ...newsDefaults,
        name: "postcard-passes" as const,
        atMs: nowMs,
        actor: from,
        words: message,
        route: hops,
      })),
    ];

    const { eventId = "", from = "" } = mesh.zines.lastTease ?? {};
    const mayTellZine =
      seenIdsBefore !== undefined && eventId !== zineTeaseId && nowMs > toldZineAtMs + zinePauseMs;
    zineTeaseId = eventId;
    const fromZines = timeline
      .filter(({ id, isMine }) => mayTellZine && id === eventId && !isMine)
      .map(({ text: words }) => {
        return { ...newsDefaults, name: "zine" as const, atMs: nowMs, actor: from, eventId, words };
      });
    if (fromZines.length > 0) toldZineAtMs = nowMs;
    return [...fromTimeline, ...fromPostcards, ...fromTrends, ...fromZines];
  };
};

const friendScenes: Readonly<Partial<Record<MomentView["type"], SceneName>>> = {
  letter: "letter",
  wave: "social wave",
  tease: "social tease",
};

/**
 * The returned function gives each unread letter, wave and tease of friends once. They may have waited for
 * days, so their time is that of the call. Several of one kind from one friend are one scene.
 */
export const createFriendNewsReader = (jokes: Catalogue["jokes"], myName: string) => {
  const toldIds = new Set<string>();
  return ({ all, news }: Pick<FriendsView, "all" | "news">, nowMs: number): readonly News[] => {
    const found = new Map<string, News>();
    for (const { id, key, type, state, text } of news) {
      const name = friendScenes[type];
      const actor = all.find((friend) => friend.key === key)?.name;
      if (state !== "unread" || toldIds.has(id) || !name || !actor) continue;
      toldIds.add(id);
      const words = withJoke(jokes, { action: type, detail: text });
      found.set(key + type, {
        ...newsDefaults,
        name,
        atMs: nowMs,
        actor,
        friendKey: key,
        target: myName,
        words,
      });
    }
    return [...found.values()];
  };
};

/** The scene of a postcard that my nara has carried shows its way. Zines tell the same steps again. */
const isStepOfCarriedCard = (
  { action, target, atMs }: TimelineEntry,
  { carriedCards }: ReadView["postcards"],
): boolean =>
  (action === "journey-pass" || action === "journey-complete") &&
  carriedCards.some((card) => card.from === target && Math.abs(card.atMs - atMs) < sameJourneyMs);

/** Neighbours report a restart some time after its hey_there, which had its own scene. */
const repeatsArrival = (
  { action, target, atMs }: TimelineEntry,
  timeline: readonly TimelineEntry[],
): boolean =>
  action === "restart" &&
  timeline.some(
    (one) =>
      one.kind === "hey-there" && one.actor === target && Math.abs(atMs - one.atMs) < sameStartMs,
  );

/** A report of a restart within this time of a hey_there is about the same start. */
const sameStartMs = 300_000;
/** Most journeys take less than a second, but the clocks of naras differ. */
const sameJourneyMs = 15_000;
const newbornMs = 45_000;
/** Naras exchange zines all the time. */
const zinePauseMs = 180_000;
const newsDefaults = { isMine: true, eventId: "", target: "", words: "", icon: "" };

/** For this long, news about my nara alone is preferred to later news of a crowd, such as greetings. */
const personalNewsMs = 10_000;

/** The last piece of news about my nara; several if neighbours did the same within a minute. */
export const latestNews = (
  { me, timeline }: Pick<NaraView, "me" | "timeline">,
  jokes: Catalogue["jokes"],
): readonly News[] => {
  const mine = timeline
    .flatMap((entry) => newsOf({ ...entry, detail: withJoke(jokes, entry) }, me.name) ?? [])
    .filter(({ isMine }) => isMine);
  const last = mine.at(-1);
  if (last === undefined) return [];
  const isCrowd = (news: News): boolean =>
    sceneOf(news).crowd !== undefined && news.actor !== me.name;
  const latest =
    mine.findLast((news) => !isCrowd(news) && last.atMs - news.atMs < personalNewsMs) ?? last;
  return isCrowd(latest)
    ? onePerActor(
        mine.filter(({ name, atMs }) => name === latest.name && latest.atMs - atMs < 60_000),
      )
    : [latest];
};
