/** The sections of a profile that tell a nara's past: its latest doings, and its shared history. */
import { For, type ParentProps, Show } from "solid-js";
import { albumItemsOf } from "../../../app/view/album-items.ts";
import type { FriendView } from "../../../app/view/view.ts";
import { NaraName } from "../../components/nara-name.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { createQuery } from "../../context/query.ts";
import { Link } from "../../navigation/navigation.tsx";
import { Stories, useStories } from "../home/diary.tsx";
import { latestFirst } from "../home/diary-sections.ts";
import { useAlbum } from "../post/album-items.ts";
import { describeSharedHistory } from "./shared-history.ts";

const pollIntervalMs = 15_000;

/** A titled section of the profile. CSS hides the section while it contains no list item. */
const Section = (props: ParentProps<{ readonly title: string }>) => (
  <section class="about-nara" aria-label={props.title}>
    <h3>{props.title}</h3>
    {props.children}
  </section>
);

/**
 * Lists the latest diary entries about the nara. The joke of a tease is shown in full here, whereas
 * the home page truncates it to one line.
 */
export const Lately = (props: { readonly name: string }) => {
  const { lately } = useTexts("profile");
  const stories = useStories();
  const related = () => stories().filter(({ naras }) => naras.slice(0, 2).includes(props.name));
  return (
    <Section title={lately}>
      <Stories stories={latestFirst(related().slice(0, 4))} label={lately} onPageOf={props.name} />
    </Section>
  );
};

/**
 * Shows the shared history with a neighbour that is not a friend.
 *
 * @param props.isPersonalityKnown if false, the neighbour's opinion of the user's nara is omitted,
 *   because that opinion is estimated from the neighbour's personality
 */
export const NeighbourHistory = (props: {
  readonly name: string;
  readonly isPersonalityKnown: boolean;
}) => {
  const { client, now } = usePage();
  const { view } = client;
  const texts = useTexts("profile");
  const relationship = createQuery("describeRelationship", () => [props.name], {
    refetchOn: () => view.activities.findLast(({ isMine }) => isMine)?.id,
    pollIntervalMs,
  });
  const album = useAlbum();
  const lines = (): readonly string[] => {
    const found = relationship.value();
    if (found === undefined) return [];
    const known = props.isPersonalityKnown ? found : { ...found, opinionOfMe: 0 };
    const items = albumItemsOf(album.items(), view.me.id);
    return describeSharedHistory(texts, props.name, known, items, now());
  };
  return <SharedFacts lines={lines()} />;
};

/**
 * Shows the shared history with a friend. It is computed from the stored mail, so it persists
 * across visits.
 */
export const FriendHistory = (props: { readonly friend: FriendView }) => {
  const texts = useTexts("friendship");
  const dates = useTexts("dates");
  const lines = (): readonly string[] => {
    const { sinceMs, counts, score, lastResult } = props.friend;
    const totals = (["letter", "wave", "tease"] as const).flatMap((type) => {
      const { mine, theirs } = counts[type];
      return mine + theirs > 0 ? texts.counts[type](mine, theirs) : [];
    });
    return [
      texts.since(dates.date(sinceMs)),
      ...totals,
      ...(lastResult ? [texts.score(score)] : []),
    ];
  };
  return <SharedFacts lines={lines()} />;
};

const SharedFacts = (props: { readonly lines: readonly string[] }) => (
  <Section title={useTexts("profile").youTwo}>
    <ul class="life-facts">
      <For each={props.lines}>{(line) => <li>{line}</li>}</For>
    </ul>
  </Section>
);

export const LifeFacts = (props: { readonly name: string }) => {
  const texts = useTexts("life");
  const life = createQuery("describeLife", () => [props.name], { pollIntervalMs }).value;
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
