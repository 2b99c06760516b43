/** The sections of a profile that describe a nara: its aura and clout, and its past. */

import { createMemo, For, type ParentProps, Show } from "solid-js";
import { type Activity, namesOf } from "../../../app/activity/activity.ts";
import { albumItemsOf } from "../../../app/view/album-items.ts";
import type { FriendView } from "../../../app/view/view.ts";
import { formatPoints } from "../../../locales/formats.ts";
import type { CommandResults } from "../../../worker/protocol.ts";
import { createCut } from "../../base/cut.ts";
import { describeAura, Swatch } from "../../components/aura.tsx";
import { NaraName } from "../../components/nara-name.tsx";
import type { ProfileSubject } from "../../contacts/profile-subject.ts";
import { markMailRead } from "../../contacts/read-marks.ts";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { createQuery } from "../../context/query.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { buildLadder } from "../../naras/clout-ladder.ts";
import { Link } from "../../navigation/navigation.tsx";
import { Stories, unreadMailOf, useStories } from "../home/diary.tsx";
import { latestFirst } from "../home/diary-sections.ts";
import type { Story } from "../home/diary-stories.ts";
import { useAlbum } from "../post/album-items.ts";
import { WithCloutChart } from "./load-clout-chart.ts";
import { describeSharedHistory } from "./shared-history.ts";

const pollIntervalMs = 15_000;

type LifeDescription = CommandResults["describeLife"] | undefined;

/** Queries what the user's nara knows about a nara from its events. */
export function createLifeQuery(name: () => string): () => LifeDescription {
  const { view } = usePage().client;
  return createQuery("describeLife", () => [name()], {
    pollIntervalMs,
    refetchOn: () => view.clout,
  }).value;
}

/** Shows the two facts that Home shows about the user's own nara. */
export const AuraAndClout = (props: {
  readonly subject: ProfileSubject;
  readonly life: LifeDescription;
}) => {
  const { client, catalogue, names } = usePage();
  const { name, appearance, isKnown, livesElsewhere } = props.subject;
  const points = () => props.life?.points;
  const lifeTexts = useViewTexts("life");
  const place = createMemo(() => {
    const scores = props.life?.scores;
    const ladder = scores && buildLadder(client.view, names.kindOf, scores);
    return ladder?.people.find((step) => step.name === name())?.place;
  });
  return (
    <Show when={appearance()?.aura.primary ? appearance()?.aura : undefined}>
      {(aura) => (
        <div class="profile-facts">
          <p class="fact aura-card">
            <Swatch from={aura().primary} to={aura().secondary} />
            <span class="fact-label">{catalogue.aura.title}</span>{" "}
            <span class="fact-value">{describeAura(catalogue.aura, aura())}</span>
          </p>
          <Show when={isKnown() && !livesElsewhere()}>
            <Link view="clout" class="fact">
              <span class="fact-label">{lifeTexts.clout}</span>{" "}
              <span class="fact-value">
                <Show
                  when={points() !== undefined}
                  fallback={props.life ? catalogue.clout.notKnown : "…"}
                >
                  {formatPoints(points() ?? 0)}
                </Show>
              </span>{" "}
              <Show when={place()}>{(rank) => <small>{lifeTexts.place(rank())}</small>}</Show>
            </Link>
          </Show>
        </div>
      )}
    </Show>
  );
};

/** Shows the chart of a nara that has clout. */
export const CloutOverTime = (props: { readonly name: string; readonly life: LifeDescription }) => (
  <Show when={props.life?.scores?.some(({ name, points }) => name === props.name && points !== 0)}>
    <WithCloutChart>
      {({ CloutChart, texts }) => (
        <section class="stack" aria-label={texts.title}>
          <h3>{texts.title}</h3>
          <CloutChart
            texts={texts}
            name={props.name}
            points={props.life?.points ?? 0}
            scores={props.life?.scores ?? []}
          />
        </section>
      )}
    </WithCloutChart>
  </Show>
);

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
 *
 * @param props.teases its latest teases, which may be older than anything in the diary
 */
export const Lately = (props: {
  readonly name: string;
  readonly teases: readonly Activity[] | undefined;
}) => {
  const { view } = usePage().client;
  const { lately } = useViewTexts("profile");
  const stories = useStories(() => {
    const recent = view.activities.filter((item) => namesOf(item).includes(props.name));
    const older = props.teases?.filter(({ id }) => !recent.some((item) => item.id === id));
    return [...(older ?? []), ...recent];
  });
  const cut = createCut<Story>(
    ({ id }) => id,
    () => props.teases !== undefined,
  );
  const shown = createMemo(() =>
    cut(
      stories().filter(({ naras }) => naras.slice(0, 2).includes(props.name)),
      4,
    ),
  );
  markMailRead(() => unreadMailOf(shown()));
  return (
    <Section title={lately}>
      <Stories stories={latestFirst(shown())} label={lately} onPageOf={props.name} />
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
  const texts = useViewTexts("profile");
  const relationship = createQuery("describeRelationship", () => [props.name], {
    refetchOn: () => view.activities.findLast(({ isMine }) => isMine)?.id,
    pollIntervalMs,
  });
  const album = useAlbum(() => ({ nara: props.name }));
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
  <Section title={useViewTexts("profile").youTwo}>
    <ul class="life-facts">
      <For each={props.lines}>{(line) => <li>{line}</li>}</For>
    </ul>
  </Section>
);

export const LifeFacts = (props: { readonly life: LifeDescription }) => {
  const texts = useViewTexts("life");
  const friend = (name: string) => (
    <Link view="nara" subject={name}>
      <NaraName name={name} />
    </Link>
  );
  return (
    <Section title={texts.title}>
      <ul class="life-facts">
        <Show when={props.life?.bestFriends.to?.name}>
          {(name) => <li>{texts.teasesMost(friend(name()))}</li>}
        </Show>
        <Show when={props.life?.bestFriends.from?.name}>
          {(name) => <li>{texts.teasedMostBy(friend(name()))}</li>}
        </Show>
      </ul>
    </Section>
  );
};
