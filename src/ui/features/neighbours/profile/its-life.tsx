/** The sections of a nara's page: what it did lately, what it shares with my nara, and how it lives. */

import { For, type JSX, Show } from "solid-js";
import type { FriendView } from "../../../../nara/view/view.ts";
import { useAlbum } from "../../../base/album.ts";
import { askNara } from "../../../base/ask-nara.ts";
import { Link } from "../../../base/navigation.tsx";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { NaraName } from "../../../components/nara-name.tsx";
import { latestFirst, Stories, useStories } from "../../home/diary/diary.tsx";
import { souvenirsOf } from "../../post/souvenir.ts";
import { sharedMemories } from "./shared-memories.ts";

const askEveryMs = 15_000;

/** The style hides it while it has no line. */
const Section = (props: { readonly title: string; readonly children: JSX.Element }) => (
  <section class="about-nara" aria-label={props.title}>
    <h3>{props.title}</h3>
    {props.children}
  </section>
);

/** Home has only one line for a joke. Here it can be read in full. */
export const Lately = (props: { readonly name: string }) => {
  const { lately } = useTexts("profile");
  const stories = useStories();
  const its = () => stories().filter(({ naras }) => naras.slice(0, 2).includes(props.name));
  return (
    <Section title={lately}>
      <Stories stories={latestFirst(its().slice(0, 4))} label={lately} onPageOf={props.name} />
    </Section>
  );
};

/** @param props.knowsCharacter without it, nobody can guess what it thinks of my nara. */
export const YouTwo = (props: { readonly name: string; readonly knowsCharacter: boolean }) => {
  const { client, now } = usePage();
  const { view } = client;
  const texts = useTexts("profile");
  const acquaintance = askNara("acquaintance", () => ({ name: props.name }), {
    again: () => view.timeline.findLast(({ isMine }) => isMine)?.id,
    everyMs: askEveryMs,
  });
  const album = useAlbum();
  const lines = (): readonly string[] => {
    const found = acquaintance.value();
    if (found === undefined) return [];
    const known = props.knowsCharacter ? found : { ...found, opinionOfMe: 0 };
    const souvenirs = souvenirsOf(album.souvenirs(), view.me.id);
    return sharedMemories(texts, props.name, known, souvenirs, now());
  };
  return (
    <Section title={texts.youTwo}>
      <ul class="life-facts">
        <For each={lines()}>{(line) => <li>{line}</li>}</For>
      </ul>
    </Section>
  );
};

/** From the history on the device, so it lasts across visits. */
export const YouTwoFriends = (props: { readonly friend: FriendView }) => {
  const texts = useTexts("friendship");
  const dates = useTexts("dates");
  const lines = (): readonly string[] => {
    const { sinceMs, counts, score, lastResult } = props.friend;
    const deeds = (["letter", "wave", "tease"] as const).flatMap((type) => {
      const { mine, theirs } = counts[type];
      return mine + theirs > 0 ? texts.counts[type](mine, theirs) : [];
    });
    return [
      texts.since(dates.date(sinceMs)),
      ...deeds,
      ...(lastResult ? [texts.score(score)] : []),
    ];
  };
  return (
    <Section title={useTexts("profile").youTwo}>
      <ul class="life-facts">
        <For each={lines()}>{(line) => <li>{line}</li>}</For>
      </ul>
    </Section>
  );
};

export const ItsLife = (props: { readonly name: string }) => {
  const texts = useTexts("life");
  const life = askNara("life", () => ({ name: props.name }), { everyMs: askEveryMs }).value;
  const friend = (name: string) => (
    <Link view="nara" subject={name}>
      <NaraName name={name} />
    </Link>
  );
  return (
    <Section title={texts.title}>
      <ul class="life-facts">
        <Show when={life()?.bestFriends.to?.name}>
          {(name) => <li>{texts.teasesMost(friend(name()))}</li>}
        </Show>
        <Show when={life()?.bestFriends.from?.name}>
          {(name) => <li>{texts.teasedMostBy(friend(name()))}</li>}
        </Show>
        <Show when={life()?.place}>
          {(place) => (
            <li>
              {texts.place(place(), (words) => (
                <Link view="clout">{words}</Link>
              ))}
            </li>
          )}
        </Show>
      </ul>
    </Section>
  );
};
