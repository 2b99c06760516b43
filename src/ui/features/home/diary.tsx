/** The diary on Home: the three most important stories, or all news of friends, and below them a few more for each day. */

import { type Accessor, createEffect, createMemo, For, Show } from "solid-js";
import { roundedAgeMs } from "../../../locales/formats.ts";
import { minAbsenceMs } from "../../../worker/protocol.ts";
import { listActivities } from "../../base/activity.ts";
import { askNara } from "../../base/ask-nara.ts";
import { findFriend } from "../../base/friend-names.ts";
import { Link, useViews } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { createPageInSight } from "../../base/page-visibility.ts";
import { dayMs, dayOf } from "../../base/time.ts";
import { Face } from "../../components/creature.tsx";
import { NamesIn, PlainNamesIn } from "../../components/nara-name.tsx";
import { Rows } from "../../components/part.tsx";
import { Time } from "../../components/time.tsx";
import { writerOnCard } from "../post/letters/unread-letters.tsx";
import { activitiesIn, souvenirsOf, useAlbum } from "../post/souvenir.ts";
import { byImportance, letterStoryId, type Story, storiesOf } from "./diary-stories.ts";

const latestCount = 3;
const storiesPerDay = 8;
/** Older souvenirs are only in the album, so that the diary stays short. */
const souvenirsForMs = 7 * dayMs;

export const Diary = () => {
  const texts = useTexts("diary");
  const { view } = usePage().client;
  const all = useStories();
  const stories = createMemo(() => {
    const onCard = letterStoryId(writerOnCard(view.friends)?.key ?? "");
    return all().filter(({ id }) => id !== onCard);
  });
  const topCount = () => Math.max(latestCount, stories().filter(({ isFirst }) => isFirst).length);
  markNewsRead();
  return (
    <section class="diary" aria-label={texts.title}>
      {/* It has at least the height of three rows, so that nothing jumps. */}
      <div class="latest-events">
        <Stories stories={stories().slice(0, topCount())} label={texts.latest} />
      </div>
      <Days stories={stories().slice(topCount())} />
    </section>
  );
};

/** Marks what friends and readers have done as read, while the person can see the diary. */
function markNewsRead(): void {
  const { view, ask } = usePage().client;
  const { isSheetOpen } = useViews();
  const isInSight = createPageInSight(document);
  createEffect(() => {
    if (!isInSight() || isSheetOpen()) return;
    const { news, pats } = view.friends;
    const unread = news.filter(({ type, state }) => state === "unread" && type !== "letter");
    for (const key of new Set(unread.map((one) => one.key))) void ask("markRead", [key, "others"]);
    if (pats.some(({ isRead }) => !isRead)) void ask("markPatsRead", []);
  });
}

const Days = (props: { readonly stories: readonly ToldStory[] }) => {
  const { now } = usePage();
  const texts = useTexts("diary");
  const today = createMemo(() => dayOf(now()));
  const titleOf = (atMs: number): string => {
    if (dayOf(atMs) === today()) return texts.today;
    return dayOf(atMs) === today() - 1 ? texts.yesterday : texts.earlierDay(atMs);
  };
  const earlier = createMemo(() => props.stories);
  const titles = createMemo(() => [
    ...new Set(latestFirst(earlier()).map(({ atMs }) => titleOf(atMs))),
  ]);
  const storiesOn = (title: string): readonly Story[] =>
    latestFirst(
      earlier()
        .filter(({ atMs }) => titleOf(atMs) === title)
        .slice(0, storiesPerDay),
    );
  return (
    <For each={titles()}>
      {(title) => (
        <>
          <h2 class="diary-day">{title}</h2>
          <Stories stories={storiesOn(title)} label={title} />
        </>
      )}
    </For>
  );
};

export const latestFirst = (stories: readonly Story[]): readonly Story[] =>
  stories.toSorted((one, other) => other.atMs - one.atMs);

export interface ToldStory extends Story {
  /** It happened while the person was away. */
  readonly isMissed?: boolean;
  /** News of a friend or of readers. It stands before all other stories. */
  readonly isFirst?: boolean;
}

/** All stories, the most important first. */
export const useStories = (): Accessor<readonly ToldStory[]> => {
  const { client, catalogue, names, absence } = usePage();
  const { view } = client;
  const album = useAlbum();
  const lastVisit = askNara("readLastVisit", () => []).value;
  /** A story stays first after it is marked as read, so that no row moves while the person reads. */
  const unreadIds = new Set<string>();
  return createMemo(() => {
    const { leftAtMs, returnedAtMs } = absence[0]() ?? {
      leftAtMs: lastVisit()?.endedAtMs ?? view.me.lastStartAtMs,
      returnedAtMs: view.me.lastStartAtMs,
    };
    const wasAway = returnedAtMs - leftAtMs >= minAbsenceMs;
    const { name: myName, id, lastStartAtMs: startedAtMs } = view.me;
    const souvenirs = souvenirsOf(album.souvenirs(), id).filter(
      ({ atMs }) => client.nowMs() - atMs < souvenirsForMs,
    );
    const stories = storiesOf(
      [...activitiesIn(souvenirs, myName), ...listActivities(view, lastVisit()?.news)],
      {
        catalogue,
        myName,
        myShownName: names.shownName(myName),
        startedAtMs,
        kindOf: names.kindOf,
      },
    );
    const isWhileAway = ({ atMs }: Story) => wasAway && atMs > leftAtMs && atMs < returnedAtMs;
    for (const story of stories) if (story.isUnread) unreadIds.add(story.id);
    const first = stories.filter((story) => story.isWaiting || unreadIds.has(story.id));
    const others = stories.filter((story) => !first.includes(story));
    return [
      ...latestFirst(first).map((story) => ({ ...story, isFirst: true })),
      ...byImportance(others),
    ].map((story) => ({ ...story, isMissed: isWhileAway(story) }));
  });
};

interface StoriesProps {
  readonly stories: readonly ToldStory[];
  readonly label: string;
  /** The nara whose page shows the list. No row links to that page. */
  readonly onPageOf?: string;
}

export const Stories = (props: StoriesProps) => {
  // By id, so that a row keeps its elements and the focus when other stories arrive.
  const byId = createMemo(() => new Map(props.stories.map((story) => [story.id, story])));
  const { client } = usePage();
  const isHere = ({ link: { view, subject } }: Story): boolean =>
    view === "nara" &&
    subject !== undefined &&
    (findFriend(client.view, subject)?.name ?? subject) === props.onPageOf;
  return (
    <ul class="stories" aria-label={props.label}>
      <Rows each={[...byId().keys()]}>
        {(id) => (
          <Show when={byId().get(id)}>
            {(story) => (
              <li>
                <Show when={!isHere(story())} fallback={<Row story={story()} />}>
                  <Link {...story().link}>
                    <Row story={story()} />
                  </Link>
                </Show>
              </li>
            )}
          </Show>
        )}
      </Rows>
    </ul>
  );
};

const Row = (props: { readonly story: ToldStory }) => {
  const { now } = usePage();
  const texts = useTexts("diary");
  const { duration } = useTexts("common");
  // Each new story makes all stories again. These memos keep the elements of a row as they are.
  const field = <Name extends "text" | "detail" | "atMs">(name: Name) =>
    createMemo(() => props.story[name]);
  const [text, detail, atMs] = [field("text"), field("detail"), field("atMs")];
  const naras = createMemo(() => props.story.naras, [], {
    equals: (one, other) => one.join() === other.join(),
  });
  const ageMs = () => roundedAgeMs(now(), atMs());
  return (
    <div class="story">
      <Face name={naras()[0] ?? ""} size={44} />
      <p>
        <span class="story-text">
          <NamesIn text={text()} among={naras()} />
        </span>{" "}
        <i>
          <Show when={props.story.message} fallback={<NamesIn text={detail()} among={naras()} />}>
            <q dir="auto">
              <PlainNamesIn text={props.story.message ?? ""} />
            </q>
          </Show>
        </i>
      </p>
      <small>
        <Time atMs={atMs()}>{ageMs() > 0 ? duration(ageMs()) : texts.now}</Time>{" "}
        <Show when={props.story.isMissed}>
          <b>
            {texts.missed((words) => (
              <span class="hidden">{words}</span>
            ))}
          </b>
        </Show>
      </small>
    </div>
  );
};
