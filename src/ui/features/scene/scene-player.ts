/**
 * Plays the news of my nara, one scene after the other, and keeps the list of those who stand on the stage.
 * The first screen and villages use it (docs/explanation/living-scene.md).
 */

import { createEffect, createMemo, createSignal, onCleanup } from "solid-js";
import type { NeighbourView } from "../../../nara/view/view.ts";
import { type Activity, listActivities } from "../../base/activity.ts";
import { shownOnline } from "../../base/connection-status.ts";
import { isBlockedName } from "../../base/friend-names.ts";
import { usePage, useTexts } from "../../base/page-context.ts";
import { listen } from "../../base/scoped.ts";
import { withJoke } from "../../base/spoken-lines.ts";
import { play, playFarAway } from "./plays.ts";
import { createSceneQueue, outdatedAfterMs } from "./scene-queue.ts";
import {
  hasScene,
  isDepartureOf,
  isFarAway,
  isGoodbyeOfStranger,
  type News,
  narasIn,
  onePerActor,
  type PlacedNara,
  sceneOf,
  withNaras,
  withNarasFirst,
} from "./scenes.ts";
import { createStage, type Stage, type StageOptions } from "./stage.ts";
import "./things.css";

export interface ScenePlayerOptions {
  /** Called before each scene. */
  stage(): Omit<StageOptions, "creatures" | "isReducedMotion">;
  /** How many neighbours fit on the stage. */
  places(): number;
  /** Number of places, from place 0, to which acting naras move. Default 0. */
  readonly actingPlaces?: number;
  /** These neighbours stand there also without a scene, if there is room. */
  regulars(): readonly NeighbourView[];
  /** These stand there before all others, awake or asleep. */
  friends?(): readonly string[];
  /** Whether this regular only appears with its scene, if one waits in the queue. */
  waitsForOwnScene(name: string): boolean;
  /** This neighbour never makes room for others; "" for none. */
  keptName?(): string;
  /** The part of the news that may be shown; undefined for nothing. By default, all of it. */
  shownPartOf?(news: News): News | undefined;
  /** Whether a person is behind this neighbour. What people do is played at once. */
  isPerson(name: string): boolean;
  onScene(news: readonly News[]): void;
  /** Reactive. While it is true, neighbours come and go, but nothing is played. */
  isPaused?(): boolean;
  /** Played while nothing happens. News ends it, unless it `goesFirst`. */
  readonly idleAnimation?: {
    atMs(): number;
    /** News waits while this is true. */
    goesFirst(): boolean;
    readonly lastsMs: number;
    play(stage: Stage): void;
  };
}

/** It stops when its owner is removed. */
export const createScenePlayer = (options: ScenePlayerOptions) => {
  const { absence, client, creatures, names, recentLines, reducedMotion } = usePage();
  const { spoken } = useTexts("scene");
  const jokes = useTexts("jokes");
  const jokeOf = (detail: string): string => withJoke(jokes, { action: "tease", detail });
  const { view } = client;
  const { places, idleAnimation, shownPartOf = (news) => news } = options;
  const me = view.me.name;
  const queue = createSceneQueue({
    myName: me,
    recentLines,
    maxCrowd: places,
    isPerson: options.isPerson,
    isFriend: (name) => friends().includes(name),
    visitStartMs: () => absence[0]()?.returnedAtMs ?? client.nowMs() - performance.now(),
  });
  const [readNews, readTrends] = [createNewsReader(), createTrendReader()];
  const isBlocked = (name: string): boolean => isBlockedName(view, name);
  const regulars = createMemo(() => options.regulars().filter(({ name }) => !isBlocked(name)));
  const friends = createMemo(() => options.friends?.().filter((name) => !isBlocked(name)) ?? []);
  const [cast, setCast] = createSignal<readonly PlacedNara[]>([]);
  const [acting, setActing] = createSignal<readonly string[]>([]);
  /** Undefined between scenes. */
  let stage: Stage | undefined;
  let timer: number | undefined;
  /** The cast before the last nara disappeared. */
  let castBefore: readonly PlacedNara[] = [];

  const neighbour = (name: string): NeighbourView | undefined =>
    view.neighbours.find((one) => one.name === name);
  const isOnline = (one: NeighbourView | undefined): boolean =>
    one !== undefined && shownOnline(one, view) === "ONLINE";

  /** Removes offline neighbours after their last scene, and gives the places to friends, then to regulars. */
  const updateCast = (): void => {
    const first = friends().slice(0, places());
    const stays = (name: string): boolean =>
      first.includes(name) || isOnline(neighbour(name)) || queue.hasNewsOf(name);
    const here = cast().filter(({ name }) => stays(name) && !isBlocked(name));
    const present = new Set([...here.map(({ name }) => name), ...first]);
    const more = regulars()
      .filter((one) => !present.has(one.name) && isOnline(one))
      .map(({ name }) => name)
      .filter(
        (name) =>
          options.isPaused?.() || !(options.waitsForOwnScene(name) && queue.hasNewsOf(name)),
      )
      .slice(0, Math.max(0, places() - present.size));
    if (here.length < cast().length) castBefore = cast();
    if (more.length > 0 || present.size > here.length || here.length < cast().length)
      setCast(withNaras(here, [...first, ...more], places()));
  };

  const end = (): void => {
    window.clearTimeout(timer);
    stage?.end();
    stage = undefined;
    setActing([]);
  };
  const openStage = (lastsMs: number): Stage => {
    end();
    timer = window.setTimeout(() => {
      end();
      continueQueue();
    }, lastsMs);
    stage = createStage({ ...options.stage(), creatures, isReducedMotion: reducedMotion });
    return stage;
  };

  const start = (crowd: readonly News[], lastsMs: number): void => {
    const hasGreeted = (name: string): boolean => neighbour(name)?.greetedMe === true;
    const near = crowd.filter((news) => !isFarAway(news, cast(), places(), hasGreeted));
    const kept = cast().flatMap(({ name }) => (name === options.keptName?.() ? name : []));
    const naras = near.flatMap(narasIn).filter((name) => name !== me && neighbour(name));
    // Friends make room only for those that act.
    const staying = friends().slice(0, places() - (options.actingPlaces ?? 0));
    const all = withNaras(cast(), [...staying, ...kept, ...naras, ...friends()], places());
    setCast(withNarasFirst(all, naras, options.actingPlaces ?? 0));
    // This comes first, because the new sentence may change the size of the stage.
    options.onScene(crowd);
    const personalityOf = (name: string) => (name === me ? view.me : neighbour(name))?.personality;
    const opened = openStage(lastsMs);
    setActing(naras);
    play(opened, near, {
      me,
      spoken,
      recentLines,
      jokeOf,
      shownName: names.shownName,
      personalityOf,
    });
    playFarAway(opened, crowd.length - near.length);
  };

  /** Plays what comes next, or waits for it. */
  const continueQueue = (): void => {
    if (document.visibilityState === "hidden") {
      // A phone freezes a hidden page, and would go on with this scene much later.
      if (stage !== undefined) end();
      return;
    }
    if (options.isPaused?.()) {
      end();
      updateCast();
      return;
    }
    const crowd = idleAnimation?.goesFirst() ? undefined : queue.next(client.nowMs());
    if (crowd?.[0] !== undefined) {
      start(crowd, sceneOf(crowd[0]).lastsMs);
      return;
    }
    if (stage !== undefined) return;
    window.clearTimeout(timer);
    updateCast();
    if (idleAnimation !== undefined && client.nowMs() >= idleAnimation.atMs()) {
      idleAnimation.play(openStage(idleAnimation.lastsMs));
      return;
    }
    const times = [queue.nextAtMs(), idleAnimation?.atMs()].filter((atMs) => atMs !== undefined);
    if (times.length === 0) return;
    timer = window.setTimeout(continueQueue, Math.max(50, Math.min(...times) - client.nowMs()));
  };

  /** True if the nara is on the hill, has just left it, or has a scene waiting. */
  const isOnHill = (name: string): boolean =>
    [...cast(), ...castBefore].some((one) => one.name === name) || queue.hasNewsOf(name);

  const onStage = createMemo(() => cast().flatMap(({ name }) => neighbour(name) ?? []));
  const activities = createMemo(() => listActivities(view));
  createEffect(() => {
    const nowMs = client.nowMs();
    const found = [
      ...readNews(activities(), view.me.lastStartAtMs, nowMs),
      ...readTrends(onStage(), nowMs),
    ];
    for (const news of found.flatMap((whole) => shownPartOf(whole) ?? [])) {
      if (!isDepartureOf(news, friends()) && !isGoodbyeOfStranger(news, isOnHill)) queue.add(news);
    }
    // Regulars also come and go without news.
    regulars();
    friends();
    options.isPaused?.();
    // Inside an effect, neighbours that come to the stage would not be drawn before the scene begins.
    queueMicrotask(continueQueue);
  });
  listen(document, "visibilitychange", continueQueue);
  onCleanup(end);

  return {
    /** Sorted by place, because browsers restart the animations of an element that moves in the DOM. */
    cast: () => [...cast()].sort((one, other) => one.place - other.place),
    neighbour,
    /** Whether this neighbour takes part in the scene that is being played. */
    isActing: (name: string) => acting().includes(name),
  };
};

/** Neighbours greet a nara while its birth is still being shown. */
const justStartedMs = 45_000;

/**
 * Finds the activities that the scene has not been given yet.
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
