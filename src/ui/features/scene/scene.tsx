/**
 * Plays on the first screen what happens among the naras (docs/explanation/living-scene.md): neighbours
 * on the hill, the scenes, and the sentence that says what is happening.
 */

import { createEffect, createMemo, createSignal, For, Match, Show, Switch } from "solid-js";
import { type Mood, temperOf } from "../../../shared/creature/face.ts";
import { listActivities } from "../../base/activity.ts";
import { shownOnline } from "../../base/connection-status.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { runAfter } from "../../base/scoped.ts";
import { dayOf } from "../../base/time.ts";
import { Creature } from "../../components/creature.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import { byLatestLetter } from "../post/letters/unread-letters.tsx";
import { drawGarden, gardenOf, visitGarden } from "./garden.ts";
import {
  createSpirits,
  habitAt,
  habitLastsMs,
  habitPauseMs,
  moodOf,
  playHabit,
  spiritsChangeOf,
} from "./habits.ts";
import { createScenePlayer, latestNews } from "./scene-player.ts";
import { type News, namedOnHill } from "./scenes.ts";
import { Sentence } from "./sentence.tsx";
import type { Stage } from "./stage.ts";
import { Touch } from "./touch.tsx";
import { type Cue, createVoice, cueOf } from "./voice.ts";
import "./hill.css";

/** Number of places on the hill (hill.css). */
const places = (): number => (window.innerWidth < 768 ? 4 : 6);

/** A person that returned longer ago is not greeted. */
const justReturnedMs = 20_000;

interface SceneProps {
  /** The element that fills the scene, with the picture of my nara in it. */
  readonly area: HTMLElement;
  /** Called with the mood of my nara between scenes. */
  readonly onMood: (mood: Mood) => void;
  /** No scene is played while my nara naps or shows its dream. */
  readonly isPaused: boolean;
}

export const Scene = (props: SceneProps) => {
  const { absence, client, flags, now, recentLines } = usePage();
  const { isPerson, peopleFirst, shownName } = usePage().names;
  const texts = useTexts("scene");
  const { spoken } = texts;
  const { view } = client;
  const [isNew, setNew] = createSignal(!flags.has("introduced"));
  const me = view.me.name;
  const [lastScene, setLastScene] = createSignal<readonly News[]>(latestNews(listActivities(view)));
  const [lastSceneAboutMe, setLastSceneAboutMe] = createSignal(lastScene());
  const [newsInSentence, setNewsInSentence] = createSignal(lastScene());
  let hill!: HTMLUListElement;
  let things!: HTMLDivElement;
  const spirits = createSpirits();
  const voice = createVoice(window, flags);
  let habitCount = 0;
  let hasPersonReturned = false;
  let newsWaitsUntilMs = 0;
  let habitAtMs = client.nowMs() + habitPauseMs;

  const changeSpirits = (change: number): void => spirits.change(change, client.nowMs());
  createEffect(() => props.onMood(moodOf(spirits.at(now()))));

  const bodyOf = (name: string): HTMLElement | undefined =>
    (name === me
      ? props.area.querySelector<HTMLElement>(".pat .figure")
      : hill.querySelector<HTMLElement>(`[data-nara="${CSS.escape(name)}"] .figure`)) ?? undefined;

  const onTouch = (cue: Cue): void => {
    voice(cue, temperOf(view.me.personality));
    changeSpirits(0.3);
    setNew(false);
  };

  const onScene = (news: readonly News[]): void => {
    habitAtMs = client.nowMs() + habitPauseMs;
    setLastScene(news);
    if (news.some(({ isMine }) => isMine)) setLastSceneAboutMe(news);
    const [cue] = news.flatMap((one) => cueOf(one, me) ?? []);
    if (cue !== undefined) voice(cue, temperOf(view.me.personality));
    for (const one of news) {
      if (one.isMine) changeSpirits(spiritsChangeOf(one, me, temperOf(view.me.personality)));
    }
  };

  const startHabit = (stage: Stage): void => {
    habitAtMs = client.nowMs() + habitPauseMs;
    const body = bodyOf(me);
    const habit = hasPersonReturned
      ? "notice-person"
      : habitAt(new Date(client.nowMs()).getHours(), habitCount);
    hasPersonReturned = false;
    habitCount += 1;
    if (body !== undefined)
      playHabit(stage, body, habit, temperOf(view.me.personality), spoken, recentLines);
  };
  /** My nara greets a person who returns, but not on the first visit. */
  createEffect(() => {
    const hidden = absence[0]();
    const returnedAtMs = hidden?.returnedAtMs ?? client.nowMs() - performance.now();
    if (client.nowMs() - returnedAtMs > justReturnedMs || (!hidden && isNew())) return;
    hasPersonReturned = true;
    habitAtMs = client.nowMs();
    // The news that has piled up in a hidden page must wait until the greeting is over.
    if (hidden) newsWaitsUntilMs = habitAtMs + habitLastsMs;
  });

  const friends = createMemo(() => [
    ...new Set(byLatestLetter(view.friends.all).map(({ name }) => name)),
  ]);
  const { cast, neighbour, isActing } = createScenePlayer({
    stage: () => ({
      area: props.area,
      things,
      body: bodyOf,
      neverCovered: bodyOf(me),
    }),
    places,
    actingPlaces: 2,
    friends,
    regulars: () =>
      peopleFirst(view.neighbours.filter(({ name, greetedMe }) => greetedMe || isPerson(name))),
    waitsForOwnScene: (name) => !isPerson(name),
    // Without friends, one person stays on the hill when it is full, and comes there without a greeting.
    keptName: (): string => (friends().length === 0 && onHill().find(isPerson)) || "",
    isPerson,
    onScene,
    isPaused: () => props.isPaused,
    idleAnimation: {
      atMs: () => habitAtMs,
      goesFirst: () => client.nowMs() < newsWaitsUntilMs,
      lastsMs: habitLastsMs,
      play: startHabit,
    },
  });
  const onHill = createMemo(() => cast().map(({ name }) => name));
  const named = createMemo(() => namedOnHill(onHill(), newsInSentence()));
  const isTrendInSight = (): boolean =>
    [view.me, ...onHill().map(neighbour)].some((one) => one?.trendEmoji);

  return (
    <>
      <Hint isNew={isNew()} isTrendInSight={isTrendInSight()} />
      <Sentence
        played={lastScene()}
        lastAboutMe={lastSceneAboutMe()}
        onNewsChange={setNewsInSentence}
      />
      <Show when={props.area.querySelector<HTMLElement>(".pat")}>
        {(button) => <Touch area={props.area} button={button()} onTouch={onTouch} />}
      </Show>
      <ul class="hill" aria-label={texts.hill} ref={hill}>
        <For each={cast()}>
          {({ name, place }) => (
            <Show when={neighbour(name)}>
              {(looks) => (
                <li
                  data-nara={name}
                  data-place={place}
                  classList={{ named: named().includes(name) }}
                >
                  <Link view="nara" subject={name} label={texts.onHill(shownName(name))}>
                    <span class="figure">
                      <Creature
                        looks={looks()}
                        asleep={
                          friends().includes(name) &&
                          !isActing(name) &&
                          shownOnline(looks(), view) !== "ONLINE"
                        }
                      />
                      <span class="name-tag" aria-hidden="true">
                        <NaraName name={name} />
                      </span>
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

/** How long each hint stays. The invitation ends earlier with a touch. */
const hintLastsMs = { invitation: 40_000, plant: 20_000, trend: 10_000 };
/** Long enough to read the invitation. Later visits do not show it. */
const readAfterMs = 10_000;

interface HintProps {
  /** The person has not touched the nara yet. */
  readonly isNew: boolean;
  /** Somebody on the hill wears a trend. */
  readonly isTrendInSight: boolean;
}

/**
 * The garden, and the hints that stand below the name for a while, one after the other. The first invites a
 * new person to touch their nara. The next says what the plant does tomorrow. Once, one explains what a trend
 * is.
 */
const Hint = (props: HintProps) => {
  const { client, flags, now, values } = usePage();
  const texts = useTexts("scene");
  const day = createMemo(() => dayOf(now()));
  const isStored = (): boolean => client.storage() === "working";
  createEffect(() => {
    if (isStored()) void visitGarden(client, values, client.view.me.id, day());
  });
  const garden = createMemo(() => gardenOf(client.view.me.id, client.view.plant.steps));
  const [past, setPast] = createSignal<readonly string[]>([]);
  const hint = createMemo(() => {
    const isDue = {
      invitation: props.isNew,
      plant: isStored(),
      trend: props.isTrendInSight && !flags.has("trend-explained"),
    };
    const names = ["invitation", "plant", "trend"] as const;
    return names.find((name) => isDue[name] && !past().includes(name));
  });
  runAfter(readAfterMs, () => flags.set("introduced", true));
  createEffect(() => {
    const name = hint();
    if (name === undefined) return;
    runAfter(hintLastsMs[name], () => {
      setPast([...past(), name]);
      // Nobody has read it in a hidden page, so the next visit shows it again.
      if (name === "trend") flags.set("trend-explained", !document.hidden);
    });
  });
  return (
    <>
      <svg
        class="garden"
        viewBox="-84 -32 168 34"
        aria-hidden="true"
        innerHTML={drawGarden(garden())}
      />
      <Switch>
        <Match when={hint() === "invitation"}>
          <p class="hint">
            {texts.introduction} <Link view="about">{texts.whatIsNara}</Link>
          </p>
        </Match>
        <Match when={hint() === "plant" && garden()}>
          {(today) => <p class="hint">{texts.tomorrow[today().stage]}</p>}
        </Match>
        <Match when={hint() === "trend"}>
          <p class="hint">{texts.trendExplanation}</p>
        </Match>
      </Switch>
    </>
  );
};
