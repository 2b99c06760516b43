/** A few stories for each day, and a link to all memories. */

import { createMemo, createResource, For, Show } from "solid-js";
import { Link } from "../../../app/navigation.tsx";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { useNames } from "../../../components/nara-name.tsx";
import { openAlbum } from "../../post/album/album.ts";
import { souvenirsOf } from "../../post/album/souvenir.ts";
import { forgottenGames, returnedCards } from "./album-entries.ts";
import { type DiaryDay, diaryOf } from "./diary.ts";
import { EntryContent } from "./entry-content.tsx";
import { postcardEntries, withPostcards } from "./postcard-entries.ts";
import { entryOf, type Story, timesOf } from "./stories.ts";

/** After midnight, "Today" becomes "Yesterday". */
const checkDateMs = 60_000;
/** Older souvenirs are only in the album, so that the diary stays short. */
const souvenirsForMs = 7 * 86_400_000;

export const DiaryDays = () => {
  const { client, now, catalogue } = usePage();
  const { isPerson } = useNames();
  const texts = useTexts("diary");
  const minute = createMemo(() => Math.floor(now() / checkDateMs) * checkDateMs);
  const { view } = client;
  const [album] = createResource(openAlbum().read, { initialValue: [] });
  const souvenirs = createMemo(() =>
    souvenirsOf(album.latest, view.me.id).filter(({ atMs }) => minute() - atMs < souvenirsForMs),
  );
  const cards = createMemo(() => {
    const { home, carriedCards } = view.postcards;
    return postcardEntries({ home: returnedCards(souvenirs(), home), carriedCards }, view.me.name);
  });
  const entries = () => [
    ...view.timeline,
    ...forgottenGames(catalogue, souvenirs(), view.timeline),
  ];
  const days = createMemo(() =>
    diaryOf(texts, withPostcards(entries(), cards()), view.me.name, minute(), {
      mayBePerson: isPerson,
    }),
  );
  const titles = createMemo(() => days().map(({ title }) => title), [], { equals: isSameList });
  const names = createMemo(() => new Set(view.neighbours.map(({ name }) => name)));
  return (
    <>
      <For
        each={titles()}
        fallback={
          <p class="empty">
            <span aria-hidden="true">👂</span>
            {texts.empty}
          </p>
        }
      >
        {(title) => (
          <Day title={title} day={days().find((day) => day.title === title)} names={names()} />
        )}
      </For>
      <p class="remembered">
        <Link view="memories" class="button">
          {texts.allMemories}
        </Link>
      </p>
    </>
  );
};

interface DayProps {
  readonly title: string;
  readonly day: DiaryDay | undefined;
  /** The naras with a profile. */
  readonly names: ReadonlySet<string>;
}

const Day = (props: DayProps) => {
  const firstEntries = createMemo(() => [...(props.day?.stories.keys() ?? [])]);
  return (
    <>
      <h3 class="diary-day">{props.title}</h3>
      <ul class="diary" aria-label={props.title}>
        <For each={firstEntries()}>
          {(first) => (
            <Show when={props.day?.stories.get(first)}>
              {(story) => <Entry id={first.id} story={story()} names={props.names} />}
            </Show>
          )}
        </For>
      </ul>
    </>
  );
};

interface EntryProps extends Pick<DayProps, "names"> {
  readonly id: string;
  readonly story: Story;
}

const Entry = (props: EntryProps) => {
  const { client } = usePage();
  const texts = useTexts("diary");
  const entry = createMemo(() => entryOf(texts, props.story, client.view.me.name));
  return (
    <li class="entry">
      <EntryContent
        entry={entry()}
        id={`entry-${props.id}`}
        times={timesOf(props.story)}
        hasProfile={props.names.has(entry().about)}
      />
    </li>
  );
};

const isSameList = (one: readonly string[], other: readonly string[]): boolean =>
  one.join() === other.join();
