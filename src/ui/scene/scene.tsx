/**
 * Plays on the first screen what happens among the naras (docs/decisions/living-scene.md): neighbours
 * on the hill, the scenes, and the sentence that says what is happening.
 */
import { createEffect, createMemo, createSignal, For, onCleanup, Show } from "solid-js";
import type { NeighbourView } from "../../nara/view/view.ts";
import { Avatar } from "../avatar/Avatar.tsx";
import type { AvatarHandle } from "../avatar/avatar-renderer.ts";
import { usePage, useTexts } from "../page-context.ts";
import { shownOnline } from "../shown-online.ts";
import { type Cue, cueOf } from "../sound/tunes.ts";
import { createVoice } from "../sound/voice.ts";
import { sceneTexts } from "../texts/en/scene.ts";
import { Link } from "../views/navigation.tsx";
import { type PlacedNara, withNaras } from "./cast.ts";
import { habitAt, habitLastsMs, habitPauseMs, playHabit } from "./habits.ts";
import { Introduction } from "./introduction.tsx";
import { createMood, feelingAbout, type MoodName, moodName } from "./mood.ts";
import { play } from "./plays.ts";
import { createNewsReader, latestNews } from "./read-news.ts";
import { createSceneQueue } from "./scene-queue.ts";
import { type News, sceneOf, temperOf } from "./scenes.ts";
import { Sentence } from "./sentence.tsx";
import { createStage, type Stage } from "./stage.ts";
import { Touch } from "./touch.tsx";
import "./hill.css";

/** Number of places on the hill (hill.css). */
const places = (): number => (window.innerWidth < 768 ? 4 : 6);

/** A person that returned longer ago is not greeted. */
const justReturnedMs = 20_000;

interface SceneProps {
  /** The element that fills the scene, with the picture of my nara in it. */
  readonly area: HTMLElement;
  readonly avatar: AvatarHandle | undefined;
}

export const Scene = (props: SceneProps) => {
  const { absence, client, flags, reducedMotion } = usePage();
  const texts = useTexts(sceneTexts);
  const { spoken } = texts;
  const { view } = client;
  const [isNew, setNew] = createSignal(!flags.has("introduced"));
  const me = view.me.name;
  const queue = createSceneQueue(me, places);
  const readNews = createNewsReader();
  const [cast, setCast] = createSignal<readonly PlacedNara[]>([]);
  const [shown, setShown] = createSignal<readonly News[]>(latestNews(view));
  let hill!: HTMLUListElement;
  let things!: HTMLDivElement;
  let isPlaying = false;
  let timer: number | undefined;
  const mood = createMood();
  const voice = createVoice(window, flags);
  const [moodShown, setMoodShown] = createSignal<MoodName>("even");
  let habits = 0;
  let isNoticing = false;
  let habitAtMs = Date.now() + habitPauseMs;

  const feel = (change: number): void => {
    mood.change(change, Date.now());
    setMoodShown(moodName(mood.at(Date.now())));
  };

  const neighbour = (name: string): NeighbourView | undefined =>
    view.neighbours.find((one) => one.name === name);
  const isHere = (one: NeighbourView | undefined): boolean =>
    one !== undefined && shownOnline(one, view) === "ONLINE";
  const bodyOf = (name: string): HTMLElement | undefined =>
    (name === me
      ? props.area.querySelector<HTMLElement>(".pat .avatar")
      : hill.querySelector<HTMLElement>(`[data-nara="${CSS.escape(name)}"] > a`)) ?? undefined;

  /** While nothing waits, everybody who is online and has greeted my nara may stand on the hill. */
  const updateCast = (): void => {
    if (queue.nextAtMs() !== undefined) return;
    const here = cast().filter(({ name }) => isHere(neighbour(name)));
    const free = places() - here.length;
    const names = new Set(here.map(({ name }) => name));
    const others =
      free > 0
        ? view.neighbours.filter((one) => one.greetedMe && !names.has(one.name) && isHere(one))
        : [];
    if (others.length === 0 && here.length === cast().length) return;
    const more = others.slice(0, free).map(({ name }) => name);
    setCast(withNaras(here, more, places()));
  };

  const onTouch = (cue: Cue): void => {
    voice(cue, temperOf(view.me.personality));
    feel(0.2);
    setNew(false);
  };

  /** Browsers begin the animations of an element anew if it moves in the document. */
  const inOrderOfPlaces = (): readonly PlacedNara[] =>
    [...cast()].sort((one, other) => one.place - other.place);

  let stage: Stage | undefined;
  const openStage = (): Stage => {
    stage = createStage({ area: props.area, things, isStill: reducedMotion, body: bodyOf });
    return stage;
  };

  const start = (news: readonly News[]): void => {
    const naras = news
      .flatMap(({ actor, target, route = [] }) => [actor, target, ...route.map(({ nara }) => nara)])
      .filter((name) => name !== me && neighbour(name) !== undefined);
    setCast(withNaras(cast(), naras, places()));
    setShown(news);
    const personalityOf = (name: string) => (name === me ? view.me : neighbour(name))?.personality;
    play(openStage(), news, { me, spoken, personalityOf });
    const [cue] = news.flatMap((one) => cueOf(one, me) ?? []);
    if (cue !== undefined) voice(cue, temperOf(view.me.personality));
    for (const one of news) {
      if (one.isMine) feel(feelingAbout(one, me, temperOf(view.me.personality)));
    }
  };

  const startHabit = (): void => {
    const body = bodyOf(me);
    feel(0);
    const habit = isNoticing
      ? "notice-person"
      : habitAt(moodShown(), new Date().getHours(), habits);
    isNoticing = false;
    habits += 1;
    if (body !== undefined)
      playHabit(openStage(), body, habit, temperOf(view.me.personality), spoken);
  };
  /** My nara is glad to see a person again. It has never seen a new one before. */
  createEffect(() => {
    const returnedAtMs = absence[0]()?.returnedAtMs ?? 0;
    if (Date.now() - returnedAtMs > justReturnedMs || isNew()) return;
    isNoticing = true;
    habitAtMs = Date.now();
  });

  const end = (): void => {
    isPlaying = false;
    stage?.end();
  };
  const endAfter = (lastsMs: number): void => {
    isPlaying = true;
    habitAtMs = Date.now() + habitPauseMs;
    timer = window.setTimeout(() => {
      end();
      continueQueue();
    }, lastsMs);
  };

  /** Plays what comes next, or waits for it. News ends a habit. */
  const continueQueue = (): void => {
    if (document.visibilityState === "hidden") return;
    const news = queue.next(Date.now());
    if (news?.[0] !== undefined) {
      window.clearTimeout(timer);
      end();
      start(news);
      endAfter(sceneOf(news[0]).lastsMs);
      return;
    }
    if (isPlaying) return;
    window.clearTimeout(timer);
    updateCast();
    if (Date.now() >= habitAtMs) {
      startHabit();
      endAfter(habitLastsMs);
      return;
    }
    const nextAtMs = Math.min(queue.nextAtMs() ?? habitAtMs, habitAtMs);
    timer = window.setTimeout(continueQueue, Math.max(50, nextAtMs - Date.now()));
  };

  const onHill = createMemo(() => cast().flatMap(({ name }) => neighbour(name) ?? []));
  createEffect(() => {
    const { me, timeline, postcards, mesh } = view;
    const seen = { me, timeline, postcards, mesh, neighbours: onHill() };
    for (const news of readNews(seen, Date.now())) queue.add(news);
    // Inside an effect, neighbours that come to the hill would not be drawn before the scene begins.
    queueMicrotask(continueQueue);
  });
  createEffect(() => {
    const button = props.area.querySelector<HTMLElement>(".pat");
    if (button !== null) button.dataset.mood = moodShown();
  });
  document.addEventListener("visibilitychange", continueQueue);
  onCleanup(() => {
    window.clearTimeout(timer);
    document.removeEventListener("visibilitychange", continueQueue);
  });

  return (
    <>
      <Sentence news={shown()} />
      <Introduction isNew={isNew()} />
      <Show when={props.area.querySelector<HTMLElement>(".pat")}>
        {(button) => (
          <Touch area={props.area} button={button()} avatar={props.avatar} onTouch={onTouch} />
        )}
      </Show>
      <ul class="hill" aria-label={texts.hill} ref={hill}>
        <For each={inOrderOfPlaces()}>
          {({ name, place }) => (
            <Show when={neighbour(name)}>
              {(looks) => (
                <li data-nara={name} data-place={place}>
                  <Link view="nara" subject={name} label={texts.onHill(name)}>
                    <Avatar looks={looks()} size={110} />
                    <span class="worn">{looks().trendEmoji}</span>
                    <span class="name-tag" aria-hidden="true">
                      {name}
                    </span>
                  </Link>
                </li>
              )}
            </Show>
          )}
        </For>
      </ul>
      <Show when={view.plaza.state === "offline"}>
        <div class="fog" />
      </Show>
      <div class="things" aria-hidden="true" ref={things} />
    </>
  );
};
