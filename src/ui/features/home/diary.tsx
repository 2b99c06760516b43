/** The diary on the Home page: a list of stories, each a row about something that has happened. */

import {
  type Accessor,
  createEffect,
  createMemo,
  createSignal,
  For,
  Show,
  useContext,
} from "solid-js";
import type { Activity } from "../../../app/activity/activity.ts";
import { isWholeDay } from "../../../app/gate/days.ts";
import { albumItemsOf } from "../../../app/view/album-items.ts";
import { roundedAgeMs } from "../../../locales/formats.ts";
import { plain } from "../../../locales/phrase.ts";
import { withoutPassersBy } from "../../activity/passers-by.ts";
import { createCut } from "../../base/cut.ts";
import { createPacedList } from "../../base/paced.ts";
import { Deferred, Rows } from "../../components/boundary.tsx";
import { Face } from "../../components/creature.tsx";
import { Prose } from "../../components/nara-name.tsx";
import { Time } from "../../components/time.tsx";
import { findFriend } from "../../contacts/friend-names.ts";
import { type MailId, markMailRead, useIsPageInSight } from "../../contacts/read-marks.ts";
import { useTexts } from "../../context/display-context.ts";
import { NoticeSlotContext } from "../../context/notice-slot.ts";
import { usePage } from "../../context/page-context.ts";
import { dayMs, dayOf } from "../../context/time.ts";
import { Link } from "../../navigation/navigation.tsx";
import { FoldedReason } from "../moderation/fold.tsx";
import { activitiesFromAlbum, useAlbum } from "../post/album-items.ts";
import { challengerOnCard, writerOnCard } from "../post/letters/unread-letters.tsx";
import {
  type DiarySection,
  type DiaryStory,
  groupIntoSections,
  latestFirst,
} from "./diary-sections.ts";
import { buildStories, letterStoryId, type Story, sortByImportance } from "./diary-stories.ts";
import { closenessOf, markPatsRead } from "./missed-news.tsx";

/** Album items older than this are left out, to keep the diary short. */
const maxAlbumItemAgeMs = 7 * dayMs;

export const Diary = () => {
  const texts = useTexts("diary");
  const page = usePage();
  const { client, names, now, missedIds } = page;
  const { holder } = useContext(NoticeSlotContext);
  // Omit the gestures, the letter and the challenge that the Home page already shows on cards.
  const all = useStories(() =>
    withoutPassersBy(client.view.activities, client.view.neighbours, names.kindOf).filter(
      ({ id }) => !missedIds[0]().has(id),
    ),
  );
  const stories = createMemo(() => {
    const writer = writerOnCard(client.view.friends);
    const onCards = [
      holder() === "letter" && writer && letterStoryId(writer.key),
      holder() === "challenge" && challengerOnCard(client.view.friends)?.game?.id,
    ];
    return all().filter(({ id }) => !onCards.includes(id));
  });
  const today = createMemo(() => dayOf(now()));
  const isLoaded = createMemo(() => client.view.clout?.isCurrent === true);
  const cut = createCut<DiaryStory>(({ id }) => id, isLoaded);
  const sections = createMemo(() => groupIntoSections(stories(), today(), cut));
  const rowsIn = (section: DiarySection) => sections().get(section)?.rows ?? [];
  const foldedIn = (section: DiarySection) => sections().get(section)?.folded ?? [];
  /** Rows that the user may be reading stay in view when the first person's story folds them. */
  const wereProgramsShown = createMemo(
    (before) =>
      before || (isLoaded() && rowsIn(today()).some((row) => row.isByProgram && !row.isPinned)),
    false,
  );
  const titleOf = (section: DiarySection): string => {
    if (section === "missed") return texts.missedNews;
    if (section === today()) return texts.today;
    if (section === today() - 1) return texts.yesterday;
    return texts.earlierDay((rowsIn(section)[0] ?? foldedIn(section)[0])?.atMs ?? now());
  };
  const isEarlierDay = (section: DiarySection) => section !== "missed" && section < today();
  const pacedSections = createPacedList(() => [...sections().keys()], 1);
  const isInSight = useIsPageInSight();
  markMailRead(() => (isInSight() ? unreadMailOf([...sections().keys()].flatMap(rowsIn)) : []));
  createEffect(() => {
    if (isInSight()) markPatsRead(page, (id) => !missedIds[0]().has(id));
  });
  return (
    <section class="diary" aria-label={texts.title}>
      <Deferred>
        <For each={pacedSections()}>
          {(section) => (
            <>
              <h2 class="diary-day">{titleOf(section)}</h2>
              <Show when={rowsIn(section).length > 0}>
                <Stories
                  stories={rowsIn(section)}
                  label={titleOf(section)}
                  hasDate={isEarlierDay(section)}
                />
              </Show>
              <Show when={foldedIn(section).length > 0}>
                <FoldedStories
                  stories={foldedIn(section)}
                  hasDate={isEarlierDay(section)}
                  startsOpen={wereProgramsShown() && section === today()}
                />
              </Show>
            </>
          )}
        </For>
      </Deferred>
    </section>
  );
};

const FoldedStories = (props: {
  readonly stories: readonly Story[];
  readonly hasDate: boolean;
  readonly startsOpen: boolean;
}) => {
  const { names } = usePage();
  const { folded } = useTexts("diary");
  const [isOpen, setOpen] = createSignal(props.startsOpen);
  const actors = () => props.stories.map(({ naras: [actor = ""] }) => actor);
  const label = (): string =>
    folded(
      actors().length,
      actors().every((name) => names.kindOf(name) === "resident"),
    );
  return (
    <details open={isOpen()} onToggle={({ currentTarget }) => setOpen(currentTarget.open)}>
      <summary class="story">
        <Face name={actors()[0]} size={44} />
        {label()}
      </summary>
      <Show when={isOpen()}>
        <Stories stories={props.stories} label={label()} hasDate={props.hasDate} />
      </Show>
    </details>
  );
};

export const unreadMailOf = (stories: readonly Story[]): readonly MailId[] =>
  stories.flatMap(({ unreadMail = [] }) => unreadMail);

/** Returns an accessor for the stories of some activities and of the album, the most important first. */
export const useStories = (
  activities: Accessor<readonly Activity[]>,
): Accessor<readonly DiaryStory[]> => {
  const page = usePage();
  const { client, catalogue, names } = page;
  const { view } = client;
  const sinceMs = client.nowMs() - maxAlbumItemAgeMs;
  const album = useAlbum(() => ({ count: 0, sinceMs }));
  /**
   * The ids of all stories that were unread at some point. They stay pinned after being marked as
   * read, so that no row moves while the user is reading.
   */
  const unreadIds = new Set<string>();
  return createMemo(() => {
    const { name: myName, id, lastStartAtMs: startedAtMs } = view.me;
    const albumItems = albumItemsOf(album.items(), id).filter(
      ({ atMs }) => client.nowMs() - atMs < maxAlbumItemAgeMs,
    );
    const stories = buildStories([...activitiesFromAlbum(albumItems, myName), ...activities()], {
      catalogue,
      myName,
      shownName: names.shownName,
      startedAtMs,
      kindOf: names.kindOf,
      isFromNewcomer: (activity) => closenessOf(page, activity) === "newcomer",
    });
    for (const story of stories) if (story.isUnread) unreadIds.add(story.id);
    const pinned = stories.filter((story) => story.isWaiting || unreadIds.has(story.id));
    const others = stories.filter((story) => !pinned.includes(story));
    return [
      ...latestFirst(pinned).map((story) => ({ ...story, isPinned: true })),
      ...sortByImportance(others),
    ];
  });
};

interface StoriesProps {
  readonly stories: readonly DiaryStory[];
  readonly label: string;
  /** True if a heading names an earlier day. Rows then show the time of day instead of their age. */
  readonly hasDate?: boolean;
  /**
   * Set if the list is on a nara's profile: the name of that nara. Rows do not link to the profile
   * that is already open.
   */
  readonly onPageOf?: string;
}

export const Stories = (props: StoriesProps) => {
  // Key the rows by id, so that a row retains its DOM nodes and the focus when other stories
  // arrive.
  const byId = createMemo(() => new Map(props.stories.map((story) => [story.id, story])));
  const { client } = usePage();
  const isHere = ({ link: { view, subject } }: Story): boolean =>
    props.onPageOf !== undefined &&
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
                <Show
                  when={!isHere(story())}
                  fallback={<Row story={story()} hasDate={props.hasDate} />}
                >
                  <Link {...story().link}>
                    <Row story={story()} hasDate={props.hasDate} />
                  </Link>
                </Show>
                <Show when={story().folded}>{(tease) => <FoldedReason activity={tease()} />}</Show>
              </li>
            )}
          </Show>
        )}
      </Rows>
    </ul>
  );
};

const Row = (props: { readonly story: DiaryStory; readonly hasDate: boolean | undefined }) => {
  const { now } = usePage();
  const texts = useTexts("diary");
  const { duration, timeAgo } = useTexts("common");
  const dates = useTexts("dates");
  // All story objects are recreated whenever a story is added. Memoize the fields, so that
  // unchanged rows are not rendered again.
  const field = <Name extends "text" | "detail" | "atMs">(name: Name) =>
    createMemo(() => props.story[name]);
  const [text, detail, atMs] = [field("text"), field("detail"), field("atMs")];
  const age = (): string => {
    if (isWholeDay(atMs())) return timeAgo(now(), atMs());
    if (props.hasDate) return dates.time(atMs());
    const ageMs = roundedAgeMs(now(), atMs());
    return ageMs > 0 ? duration(ageMs) : texts.now;
  };
  return (
    <div class="story">
      <Face name={props.story.naras[0]} size={44} />
      <p>
        <span class="story-text">
          <Prose boldNames text={text()} />
        </span>{" "}
        <i>
          <Show when={props.story.message} fallback={<Prose boldNames text={detail()} />}>
            {(message) => <bdi>{String(texts.quoted(plain(message())))}</bdi>}
          </Show>
        </i>
      </p>
      <small>
        <Time atMs={atMs()}>{age()}</Time>
      </small>
    </div>
  );
};
