/**
 * Components for the residents' presents, on the Home page, on a resident's profile and in the
 * album. Each resident plays a fictional character, which gives the user three presents. A present
 * becomes due when the user has met any resident on a certain number of days, and comes with one
 * part of the character's story (docs/explanation/interface.md).
 */

import { createMemo, createSignal, For, Show } from "solid-js";
import type { CharacterId } from "../../../app/base/characters.ts";
import type { CharacterView, StoryPart } from "../../../app/services/dreams/presents.ts";
import { withTarget } from "../../../nara/events/quips.ts";
import { Face } from "../../components/creature.tsx";
import { createFeedback, ErrorFeedback } from "../../components/feedback.tsx";
import { useNoticeSlot } from "../../context/notice-slot.ts";
import { usePage } from "../../context/page-context.ts";
import { useViewTexts } from "../../context/view-texts.ts";
import { PresentPicture } from "./present-pictures.tsx";
import "./presents.css";

export type StoryTexts = typeof import("../../../locales/en/resident-stories.ts");

interface WithStories {
  readonly texts: StoryTexts;
}

interface Present {
  readonly giver: CharacterView;
  readonly part: StoryPart;
}

/** The profile says that the next present comes "soon" if `dueAtDays - daysMet` is at most this. */
const soonDays = 3;

/**
 * Shows the waiting presents on the Home page, one at a time. An opened present stays visible until
 * the user thanks the resident.
 */
export const Door = (props: WithStories) => {
  const { view } = usePage().client;
  const { presents } = props.texts;
  const [opened, setOpened] = createSignal<Present>();
  let note: HTMLElement | undefined;
  const show = (present: Present): void => {
    setOpened(present);
    note?.focus({ preventScroll: true });
    note?.scrollIntoView({ block: "nearest" });
  };
  const dismiss = (): void => {
    note?.closest("main")?.focus({ preventScroll: true });
    setOpened(undefined);
  };
  const isWaiting = (): boolean =>
    view.presents.characters.some((giver) =>
      giver.presents.some(({ state }) => state === "waiting"),
    );
  const hasTurn = useNoticeSlot("present", () => opened() !== undefined || isWaiting());
  return (
    <Show
      when={hasTurn() && opened()}
      keyed
      fallback={
        <Parcel
          texts={props.texts}
          givers={hasTurn() ? view.presents.characters : []}
          onOpen={show}
        />
      }
    >
      {({ giver, part }) => (
        <section
          class="present-card unwrapped"
          aria-label={presents.from(giver.name)}
          tabindex="-1"
          ref={note}
        >
          <PresentPicture character={giver.id} part={part} />
          <h2>{props.texts.stories[giver.id][part].present}</h2>
          <Note texts={props.texts} giver={giver} part={part} />
          <button type="button" class="primary" onClick={dismiss}>
            {presents.thank(giver.name)}
          </button>
          <p class="help">{presents.inAlbum}</p>
        </section>
      )}
    </Show>
  );
};

/**
 * Shows on a resident's profile how well the user knows the character, and the parts of its story
 * that are unlocked.
 */
export const CharacterStory = (props: WithStories & { readonly character: CharacterId }) => {
  const { view } = usePage().client;
  const { presents, stories } = props.texts;
  let heading: HTMLHeadingElement | undefined;
  return (
    <Show when={view.presents.characters.find(({ id }) => id === props.character)}>
      {(giver) => (
        <>
          <Closeness texts={props.texts} character={giver()} />
          <Parcel texts={props.texts} givers={[giver()]} onOpen={() => heading?.focus()} />
          <Show when={giver().presents.some(({ state }) => state === "opened")}>
            <section class="resident-story" aria-label={presents.from(giver().name)}>
              <h3 tabindex="-1" ref={heading}>
                {presents.from(giver().name)}
              </h3>
              <ul>
                <For each={giver().presents.filter(({ state }) => state === "opened")}>
                  {({ part }) => (
                    <li class="present-card">
                      <PresentPicture character={giver().id} part={part} />
                      <div>
                        <Note texts={props.texts} giver={giver()} part={part} />
                        <p class="help">{stories[giver().id][part].present}</p>
                      </div>
                    </li>
                  )}
                </For>
              </ul>
            </section>
          </Show>
        </>
      )}
    </Show>
  );
};

/**
 * Renders the album's section of opened presents. On a deployment without residents, the total
 * counts only the presents that the user has already earned.
 */
export const PresentSlots = (props: WithStories) => {
  const { view, lacks } = usePage().client;
  const { collected } = useViewTexts("album");
  const { presents, stories } = props.texts;
  const slots = createMemo(() =>
    view.presents.characters
      .filter(({ daysMet }) => daysMet > 0)
      .flatMap((giver) => giver.presents.map((present) => ({ giver, ...present })))
      .filter(({ state }) => state !== "not-due" || !lacks("residents"))
      .sort((a, b) => a.dueAtDays - b.dueAtDays),
  );
  const opened = () => slots().filter(({ state }) => state === "opened");
  return (
    <Show when={opened().length > 0}>
      <section class="album-section">
        <h3>
          {presents.title} <small>{collected(opened().length, slots().length)}</small>
        </h3>
        <ul class="slots">
          <For each={opened()}>
            {({ giver, part }) => (
              <li class="slot present-slot">
                <PresentPicture character={giver.id} part={part} />
                <span>{stories[giver.id][part].present}</span>
                <span class="hidden">{presents.hint(giver.name)}</span>
              </li>
            )}
          </For>
        </ul>
      </section>
    </Show>
  );
};

interface ParcelProps extends WithStories {
  readonly givers: readonly CharacterView[];
  readonly onOpen: (present: Present) => void;
}

/** Shows the unopened present that became due first, with a button to open it. */
const Parcel = (props: ParcelProps) => {
  const { client } = usePage();
  const { presents, stories } = props.texts;
  const feedback = createFeedback();
  const waiting = () =>
    props.givers
      .flatMap((giver) => giver.presents.map((present) => ({ giver, ...present })))
      .filter(({ state }) => state === "waiting")
      .sort((a, b) => a.dueAtDays - b.dueAtDays)[0];
  /** The resident who plays the giver, if this village has one. */
  const resident = () =>
    [...client.view.neighbours, ...client.view.knownResidents].find(
      ({ character }) => character === waiting()?.giver.id,
    );
  const arrival = () => (resident() ? presents.atDoor : presents.byPost);
  const open = async (present: Present): Promise<void> => {
    if (feedback.busy()) return;
    const saved = await feedback.request("openPresent", [present.giver.id]);
    if (saved.ok) props.onOpen(present);
  };
  return (
    <Show when={waiting()}>
      {(present) => (
        <div class="present-card parcel">
          <Show
            when={resident()}
            fallback={
              <span class="posted-parcel" aria-hidden="true">
                📦
              </span>
            }
          >
            {(nara) => <Face name={nara().name} size={44} />}
          </Show>
          <div>
            <p>{arrival()(<b translate="no">{present().giver.name}</b>)}</p>
            <p class="help">{stories[present().giver.id][present().part].teaser}</p>
            <ErrorFeedback feedback={feedback} />
          </div>
          <button type="button" class="primary" onClick={() => open(present())}>
            {presents.open}
          </button>
        </div>
      )}
    </Show>
  );
};

const Note = (props: WithStories & Present) => {
  const { client, names } = usePage();
  const template = () => props.texts.stories[props.giver.id][props.part].note;
  return <p class="present-note">{withTarget(template(), names.shownName(client.view.me.name))}</p>;
};

/** Shows the progress towards a character's next present, which comes with a part of its story. */
const Closeness = (props: WithStories & { readonly character: CharacterView }) => {
  const { closeness: texts } = props.texts;
  const days = () => props.character.daysMet;
  const next = () => props.character.presents.find(({ state }) => state === "not-due");
  const outlook = (): string => {
    const { name, presents } = props.character;
    if (presents.every(({ state }) => state === "opened")) return texts.complete(name);
    const isSoon = (next()?.dueAtDays ?? 0) - days() <= soonDays;
    const hint = isSoon ? texts.soon(name) : texts.later(name);
    return days() <= 1 ? hint : `${texts.daysMet(days())} ${hint}`;
  };
  return (
    <div class="present-card closeness">
      <h3>{texts.title(props.character.name)}</h3>
      <progress aria-hidden="true" value={days()} max={next()?.dueAtDays ?? days()} />
      <p class="help">{outlook()}</p>
    </div>
  );
};
