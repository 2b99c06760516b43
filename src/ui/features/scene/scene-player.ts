/**
 * Plays the nara's news as a sequence of scenes, and manages the cast. The Home page and the
 * village widget for other websites both use this player (docs/explanation/interface.md).
 * - News is an activity, such as a tease or a howdy, that can be animated.
 * - A scene is the animation of news, and the stage is the area in which it plays.
 * - The cast is the set of neighbours on the stage, each in a numbered slot.
 */

import { createEffect, createMemo, createSignal, onCleanup } from "solid-js";
import { type Activity, namesOf } from "../../../app/activity/activity.ts";
import type { NeighbourView } from "../../../app/view/view.ts";
import type { VillageCatalogue } from "../../../locales/village-catalogue.ts";
import type { GuestView } from "../../../worker/protocol.ts";
import { listen } from "../../base/scoped.ts";
import { shownOnline } from "../../connection/connection-status.ts";
import type { NaraClient } from "../../connection/nara-client.ts";
import type { PageContext } from "../../context/page-context.ts";
import type { NaraNames } from "../../naras/names.ts";
import { play, playFarAway } from "./plays.ts";
import { createSceneQueue, outdatedAfterMs } from "./scene-queue.ts";
import {
  hasScene,
  isDepartureOf,
  isFarAway,
  isGoodbyeOfStranger,
  type News,
  narasIn,
  type PlacedNara,
  sceneOf,
  withNaras,
  withNarasFirst,
} from "./scenes.ts";
import { createStage, type Stage, type StageOptions } from "./stage.ts";
import "./things.css";

/** The part of the page context that both the app and a website's iframe have. */
export interface ScenePage<Texts = VillageCatalogue>
  extends Pick<PageContext, "creatures" | "names" | "now" | "recentLines" | "reducedMotion"> {
  readonly client: NaraClient<GuestView>;
  readonly catalogue: Texts;
}

export interface ScenePlayerOptions {
  readonly page: ScenePage<Pick<VillageCatalogue, "jokes" | "scene">>;
  /** Returns all activities, oldest first. Reactive. */
  activities(): readonly Activity[];
  /** Returns when the user came back to the page after a long absence, if they did. */
  returnedAtMs?(): number | undefined;
  /** Returns the options of the stage. Called before each scene. */
  stage(): Omit<StageOptions, "creatures" | "isReducedMotion">;
  readonly names: NaraNames;
  /** Returns the number of slots, which is how many neighbours fit on the stage. */
  slotCount(): number;
  /**
   * The naras that act in the current scene are moved into the first slots. This is the number of
   * those slots, 0 by default.
   */
  readonly actingSlots?: number;
  /** Returns the neighbours that fill free slots even when they take part in no scene. */
  extras(): readonly NeighbourView[];
  /**
   * Returns the names of the user's friends. Friends get slots first, even while they are offline.
   */
  friends?(): readonly string[];
  /** Returns the names of the offline neighbours that get slots after the friends. */
  sleepers?(): readonly string[];
  /**
   * Returns true if this neighbour from `extras` should stay off the stage until its queued scene
   * starts.
   */
  waitsForOwnScene(name: string): boolean;
  /** Returns the name of a neighbour that is never evicted from the stage, if there is one. */
  pinnedName?(): string | undefined;
  /**
   * Filters news before it is queued. Returns the part that may be shown, or undefined to skip it.
   * By default, all news is shown.
   */
  shownPartOf?(news: News): News | undefined;
  /**
   * Returns true if the neighbour belongs to a human. The scenes of such neighbours are not
   * throttled.
   */
  isPerson(name: string): boolean;
  onScene(news: readonly News[]): void;
  /**
   * A reactive accessor. While it returns true, the cast is still updated, but no scenes are
   * played.
   */
  isPaused?(): boolean;
  /**
   * An animation that is played between scenes. News interrupts it, unless `goesFirst` returns
   * true.
   */
  readonly idleAnimation?: {
    atMs(): number;
    /** While this returns true, news stays queued. */
    goesFirst(): boolean;
    readonly durationMs: number;
    play(stage: Stage): void;
  };
}

/** Creates a scene player, which runs until its Solid owner is disposed. */
export const createScenePlayer = (options: ScenePlayerOptions) => {
  const { catalogue, client, creatures, recentLines, reducedMotion } = options.page;
  const { jokes } = catalogue;
  const { spoken } = catalogue.scene;
  const { view } = client;
  const { names, slotCount, idleAnimation, shownPartOf = (news) => news } = options;
  const me = view.me.name;
  const queue = createSceneQueue({
    myName: me,
    recentLines,
    maxCrowd: slotCount,
    isPerson: options.isPerson,
    isFriend: (name) => friends().includes(name),
    visitStartMs: () => options.returnedAtMs?.() ?? client.nowMs() - performance.now(),
  });
  const [readNews, readTrends] = [createNewsReader(), createTrendReader()];
  const extras = createMemo(options.extras);
  const friends = createMemo(() => options.friends?.() ?? []);
  /** The neighbours that stay on the stage even while they are offline. */
  const settled = createMemo(() => [...friends(), ...(options.sleepers?.() ?? [])]);
  const [cast, setCast] = createSignal<readonly PlacedNara[]>([]);
  const [acting, setActing] = createSignal<readonly string[]>([]);
  /** The stage of the current scene, or undefined between scenes. */
  let stage: Stage | undefined;
  let playing: readonly News[] = [];
  let timer: number | undefined;
  let deferred: number | undefined;
  /** The cast as it was before the most recent removal. */
  let castBefore: readonly PlacedNara[] = [];

  const neighbour = (name: string): NeighbourView | undefined =>
    view.neighbours.find((candidate) => candidate.name === name);
  const isOnline = (nara: NeighbourView | undefined): boolean =>
    nara !== undefined && shownOnline(nara, view) === "ONLINE";
  /** Returns true if the view has lost both the news and one of its naras, as after a block. */
  const isGone = (news: News): boolean =>
    namesOf(news).some((name) => name !== me && neighbour(name) === undefined) &&
    !options.activities().some(({ id }) => id === news.id);

  /**
   * Removes offline neighbours that have no queued scene, and fills the free slots with friends
   * and sleepers first, and then with `extras`. During a scene, it only adds `extras`.
   */
  const updateCast = (): void => {
    const first = stage === undefined ? settled().slice(0, slotCount()) : [];
    const stays = (name: string): boolean =>
      stage !== undefined ||
      first.includes(name) ||
      isOnline(neighbour(name)) ||
      queue.hasNewsOf(name);
    const here = cast().filter(({ name }) => stays(name));
    const present = new Set([...here.map(({ name }) => name), ...first]);
    const more = extras()
      .filter((candidate) => !present.has(candidate.name) && isOnline(candidate))
      .map(({ name }) => name)
      .filter(
        (name) =>
          options.isPaused?.() || !(options.waitsForOwnScene(name) && queue.hasNewsOf(name)),
      )
      .slice(0, Math.max(0, slotCount() - present.size));
    if (here.length < cast().length) castBefore = cast();
    if (more.length > 0 || present.size > here.length || here.length < cast().length)
      setCast(withNaras(here, [...first, ...more], slotCount()));
  };

  const end = (): void => {
    window.clearTimeout(timer);
    stage?.end();
    stage = undefined;
    playing = [];
    setActing([]);
  };
  const openStage = (durationMs: number): Stage => {
    end();
    timer = window.setTimeout(() => {
      end();
      continueQueue();
    }, durationMs);
    stage = createStage({
      ...options.stage(),
      creatures,
      isReducedMotion: reducedMotion,
    });
    return stage;
  };

  const start = (crowd: readonly News[], durationMs: number): void => {
    const hasGreeted = (name: string): boolean => neighbour(name)?.greetedMe === true;
    const near = crowd.filter((news) => !isFarAway(news, cast(), slotCount(), hasGreeted));
    const pinned = cast().flatMap(({ name }) => (name === options.pinnedName?.() ? name : []));
    const naras = near.flatMap(narasIn).filter((name) => name !== me && neighbour(name));
    // Friends and sleepers give up their slots only to the naras that act in this scene.
    const staying = settled().slice(0, slotCount() - (options.actingSlots ?? 0));
    const all = withNaras(cast(), [...staying, ...pinned, ...naras, ...settled()], slotCount());
    setCast(withNarasFirst(all, naras, options.actingSlots ?? 0));
    // Call `onScene` before measuring the stage, because the callback renders text that may change
    // the size of the stage.
    options.onScene(crowd);
    const personalityOf = (name: string) => (name === me ? view.me : neighbour(name))?.personality;
    const opened = openStage(durationMs);
    playing = crowd;
    setActing(naras);
    play(opened, near, {
      me,
      spoken,
      recentLines,
      jokes,
      shownName: names.shownName,
      personalityOf,
      isAsleep: (name: string) => name !== me && !isOnline(neighbour(name)),
    });
    playFarAway(opened, crowd.length - near.length);
  };

  /**
   * Starts the next scene or the idle animation if one is due, and otherwise sets a timer for it.
   */
  const continueQueue = (): void => {
    if (document.visibilityState === "hidden") {
      // End the scene now. A phone freezes a hidden page and would resume the scene much later.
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
      start(crowd, sceneOf(crowd[0]).durationMs);
      return;
    }
    updateCast();
    if (stage !== undefined) return;
    window.clearTimeout(timer);
    if (idleAnimation !== undefined && client.nowMs() >= idleAnimation.atMs()) {
      idleAnimation.play(openStage(idleAnimation.durationMs));
      return;
    }
    const times = [queue.nextAtMs(), idleAnimation?.atMs()].filter((atMs) => atMs !== undefined);
    if (times.length === 0) return;
    timer = window.setTimeout(continueQueue, Math.max(50, Math.min(...times) - client.nowMs()));
  };

  /**
   * Returns true if the nara is on the stage, has just left it, or takes part in a queued scene.
   */
  const isOnHill = (name: string): boolean =>
    [...cast(), ...castBefore].some((placed) => placed.name === name) || queue.hasNewsOf(name);

  const onStage = createMemo(() => cast().flatMap(({ name }) => neighbour(name) ?? []));
  createEffect(() => {
    const nowMs = client.nowMs();
    const found = [
      ...readNews(options.activities(), view.me.lastStartAtMs, nowMs),
      ...readTrends(onStage(), nowMs),
    ];
    for (const news of found.flatMap((whole) => shownPartOf(whole) ?? [])) {
      if (!isDepartureOf(news, friends()) && !isGoodbyeOfStranger(news, isOnHill)) queue.add(news);
    }
    queue.remove(isGone);
    if (playing.some(isGone)) end();
    // Track these signals too, because the cast can change without any news.
    extras();
    settled();
    options.isPaused?.();
    // Inside an effect, Solid would not render new cast members before the scene measures them. A
    // task of its own also lets the browser handle input between the update and the scene.
    // A pending task keeps its turn, or a stream of updates would postpone the scene.
    deferred ??= window.setTimeout(() => {
      deferred = undefined;
      continueQueue();
    });
  });
  onCleanup(() => window.clearTimeout(deferred));
  listen(document, "visibilitychange", continueQueue);
  onCleanup(end);

  return {
    /**
     * Returns the cast sorted by slot. The order must be stable, because browsers restart the
     * animations of an element that is moved in the DOM.
     */
    cast: () => [...cast()].sort((a, b) => a.slot - b.slot),
    neighbour,
    isGone,
    /** Returns true if the neighbour takes part in the current scene. */
    isActing: (name: string) => acting().includes(name),
  };
};

/**
 * The nara counts as just started for this long. Its news is then played even if it predates the
 * player, because neighbours greet a new nara before the page has created the player.
 */
const justStartedMs = 45_000;

/**
 * Creates a function that returns the news that has arrived since its previous call. The first call
 * returns only:
 * - unread mail;
 * - all news, if the nara has just started;
 * - a postcard or checkpoint of the user's nara that has recently completed.
 */
export function createNewsReader() {
  let seenIds: ReadonlySet<string> | undefined;
  return (activities: readonly Activity[], startedAtMs: number, nowMs: number): readonly News[] => {
    const seenBefore = seenIds;
    const playable = activities.filter(hasScene);
    seenIds = new Set(playable.map(({ id }) => id));
    return playable.flatMap((news) => {
      if (seenBefore?.has(news.id)) return [];
      // Mail may have waited for days, and zines carry old events. Set their time to now, so that
      // the queue does not drop them as outdated.
      if (news.mail !== undefined) return news.mail.isUnread ? { ...news, atMs: nowMs } : [];
      if (news.type === "zine") return seenBefore ? { ...news, atMs: nowMs } : [];
      const isRequested =
        (news.type === "postcard-home" || (news.type === "checkpoint" && news.isMine)) &&
        nowMs - news.atMs < outdatedAfterMs;
      const isNew = seenBefore !== undefined || nowMs - startedAtMs < justStartedMs || isRequested;
      // Neighbours also forward events from before the nara started. Skip those.
      return isNew && news.atMs >= startedAtMs ? news : [];
    });
  };
}

/**
 * Creates a function that returns which neighbours have changed their trend (a fashion that naras
 * follow) since its previous call. Changes are detected by comparison, because a trend is part of a
 * nara's status and has no event.
 */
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
        step: trend === "" ? "leave" : "join",
      }));
  };
}
