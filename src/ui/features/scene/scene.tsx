/**
 * The animated part of the Home page: the neighbours that stand on the hill around the user's nara,
 * the scenes in which they act out recent events, and the sentence that describes the current
 * scene. Between scenes, the nara plays idle animations, called habits
 * (docs/explanation/interface.md).
 */

import { createEffect, createMemo, createSignal, For, Show } from "solid-js";
import { isPersonalityKnown } from "../../../app/view/absent-neighbour.ts";
import type { NeighbourView } from "../../../app/view/view.ts";
import { type Mood, temperOf } from "../../../shared/creature/face.ts";
import { Creature } from "../../components/creature.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import { shownOnline } from "../../connection/connection-status.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { listPeople } from "../../naras/people.ts";
import { Link } from "../../navigation/navigation.tsx";
import { byLatestLetter } from "../post/letters/unread-letters.tsx";
import {
  createSpirits,
  habitAt,
  habitDurationMs,
  habitIntervalMs,
  moodOf,
  playHabit,
  spiritsChangeOf,
} from "./habits.ts";
import { isStale, latestNews, listTeasers, pickSleepers } from "./headline.ts";
import { Hint } from "./hint.tsx";
import { createScenePlayer } from "./scene-player.ts";
import { outdatedAfterMs } from "./scene-queue.ts";
import { type News, namedOnHill } from "./scenes.ts";
import { Sentence } from "./sentence.tsx";
import type { Stage } from "./stage.ts";
import { Touch } from "./touch.tsx";
import { type Cue, createVoice, cueOf } from "./voice.ts";
import "./hill.css";

/**
 * Returns the number of slots for neighbours on the hill. It must match the layout in hill.css.
 * Reading `innerWidth` instead would force a layout.
 */
const slotCount = (): number => (window.matchMedia("(width < 48rem)").matches ? 4 : 6);

/** The nara greets a returning user only within this time after the return. */
const justReturnedMs = 20_000;

interface SceneProps {
  /** The element that spans the scene and contains the user's nara. */
  readonly area: HTMLElement;
  /** Called with the mood that the user's nara shows between scenes. */
  readonly onMood: (mood: Mood) => void;
  /** Suspends the scenes. Set while the nara takes a nap or the page shows what it has dreamed. */
  readonly isPaused: boolean;
}

export const Scene = (props: SceneProps) => {
  const { absence, client, flags, now, recentLines } = usePage();
  const { names } = usePage();
  const { isPerson, peopleFirst, shownName } = names;
  const texts = useTexts("scene");
  const { spoken } = texts;
  const { view } = client;
  const [isNew, setNew] = createSignal(!flags.has("introduced"));
  const me = view.me.name;
  const headlineContext = () => ({ kindOf: names.kindOf, myName: me, nowMs: now() });
  const headline = () => latestNews(view.activities, headlineContext());
  const [lastScene, setLastScene] = createSignal(headline());
  const [lastSceneAboutMe, setLastSceneAboutMe] = createSignal(lastScene());
  const [newsInSentence, setNewsInSentence] = createSignal(lastScene());
  let hill!: HTMLUListElement;
  let things!: HTMLDivElement;
  const spirits = createSpirits();
  const voice = createVoice(window, flags);
  let habitCount = 0;
  let hasUserReturned = false;
  let newsWaitsUntilMs = 0;
  let habitAtMs = client.nowMs() + habitIntervalMs;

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
    habitAtMs = client.nowMs() + habitIntervalMs;
    setLastScene(news);
    if (news.some(({ isMine }) => isMine)) setLastSceneAboutMe(news);
    const [cue] = news.flatMap((item) => cueOf(item, me) ?? []);
    if (cue !== undefined) voice(cue, temperOf(view.me.personality));
    for (const item of news) {
      if (item.isMine) changeSpirits(spiritsChangeOf(item, me, temperOf(view.me.personality)));
    }
  };

  const startHabit = (stage: Stage): void => {
    habitAtMs = client.nowMs() + habitIntervalMs;
    const body = bodyOf(me);
    const habit = hasUserReturned
      ? "notice-person"
      : habitAt(new Date(client.nowMs()).getHours(), habitCount);
    hasUserReturned = false;
    habitCount += 1;
    if (body !== undefined)
      playHabit(stage, body, habit, temperOf(view.me.personality), spoken, recentLines);
  };
  /** Greets a returning user, except on the first visit. */
  createEffect(() => {
    const hidden = absence[0]();
    const returnedAtMs = hidden?.returnedAtMs ?? client.nowMs() - performance.now();
    if (client.nowMs() - returnedAtMs > justReturnedMs || (!hidden && isNew())) return;
    hasUserReturned = true;
    habitAtMs = client.nowMs();
    // Until the greeting is over, hold back the news that was queued while the page was hidden.
    if (hidden) newsWaitsUntilMs = habitAtMs + habitDurationMs;
  });

  const friends = createMemo(() => {
    const listed = new Set(view.neighbours.map(({ publicKey }) => publicKey));
    return byLatestLetter(view.friends.all).flatMap(({ key, name }) =>
      listed.has(key) ? name : [],
    );
  });
  const teasers = createMemo(() => listTeasers(view.activities, headlineContext()), [], {
    equals: (a, b) => a.join() === b.join(),
  });
  /** Half of the slots are for people: friends first, then those who are awake, then sleepers. */
  const sleepers = createMemo(() => {
    const people = listPeople(view, names.kindOf);
    const namesOf = (naras: readonly NeighbourView[]): readonly string[] =>
      naras.map(({ name }) => name).filter((name) => !friends().includes(name));
    const freeSlots = slotCount() / 2 - friends().length - namesOf(people.awake).length;
    const asleep = [...people.sleepers, ...people.passersBy.filter(isPersonalityKnown)];
    return pickSleepers(namesOf(asleep), teasers(), freeSlots);
  });
  const { cast, neighbour, isActing, isGone } = createScenePlayer({
    page: usePage(),
    activities: () => view.activities,
    returnedAtMs: () => absence[0]()?.returnedAtMs,
    names,
    stage: () => ({
      area: props.area,
      things,
      body: bodyOf,
      neverCovered: bodyOf(me),
    }),
    slotCount,
    actingSlots: 2,
    friends,
    sleepers,
    extras: () => {
      const teasing = teasers().flatMap(
        (teaser) => view.neighbours.find(({ name }) => name === teaser) ?? [],
      );
      const others = view.neighbours.filter(({ name, greetedMe }) => greetedMe || isPerson(name));
      return peopleFirst([...new Set([...teasing, ...others])]);
    },
    waitsForOwnScene: (name) => !isPerson(name),
    // If the user has no friends, pin one human's nara to the hill, so that residents cannot
    // displace it.
    pinnedName: (): string | undefined =>
      friends().length === 0 ? onHill().find(isAwakePerson) : undefined,
    isPerson,
    onScene,
    isPaused: () => props.isPaused,
    idleAnimation: {
      atMs: () => habitAtMs,
      goesFirst: () => client.nowMs() < newsWaitsUntilMs,
      durationMs: habitDurationMs,
      play: startHabit,
    },
  });
  createEffect(() => {
    const isOver = (news: News): boolean => isGone(news) || isStale(news, headlineContext());
    if (lastScene().some(isOver)) setLastScene(headline());
    if (lastSceneAboutMe().some(isOver)) setLastSceneAboutMe(headline());
  });
  const onHill = createMemo(() => cast().map(({ name }) => name));
  const isOnline = (name: string): boolean => {
    const nara = neighbour(name);
    return nara !== undefined && shownOnline(nara, view) === "ONLINE";
  };
  const isAwakePerson = (name: string): boolean => isPerson(name) && isOnline(name);
  /** An offline nara stays awake for its own scenes, such as its goodbye, but not for others'. */
  const isAsleep = (name: string): boolean => {
    if (isOnline(name)) return false;
    if (isActing(name)) return !lastScene().some(({ actor }) => actor === name);
    // Of a stranger's last visit, only the goodbye that this nara has heard has a time.
    const goodbye = view.activities.findLast(
      ({ type, actor }) => type === "goodbye" && actor === name,
    );
    const seenAtMs = Math.max(neighbour(name)?.lastSeenAtMs ?? 0, goodbye?.atMs ?? 0);
    const hasJustLeft = client.nowMs() - seenAtMs < outdatedAfterMs;
    return !hasJustLeft || friends().includes(name) || sleepers().includes(name);
  };
  const named = createMemo(() => namedOnHill(onHill(), newsInSentence()));

  return (
    <>
      <Hint isNew={isNew()} area={props.area} />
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
          {({ name, slot }) => (
            <Show when={neighbour(name)}>
              {(appearance) => (
                <li data-nara={name} data-slot={slot} classList={{ named: named().includes(name) }}>
                  <Link view="nara" subject={name} label={texts.onHill(shownName(name))}>
                    <span class="figure">
                      <Creature appearance={appearance()} asleep={isAsleep(name)} />
                      <span
                        class="name-tag"
                        aria-hidden="true"
                        data-mark={names.kindOf(name) === "resident" ? texts.resident : undefined}
                      >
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
