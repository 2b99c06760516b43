/** A sheet that says what happened. Where the event comes from and what follows from it is folded. */

import { For, Show } from "solid-js";
import type { EventView } from "../../../nara/view/view.ts";
import { askNara } from "../../base/ask-nara.ts";
import { isNotableOwnIdea } from "../../base/names.ts";
import { Link } from "../../base/navigation.tsx";
import { usePage, useTexts } from "../../base/page-context.ts";
import { Face } from "../../components/creature/creature.tsx";
import { Dialog } from "../../components/dialog.tsx";
import { Fold } from "../../components/fields.tsx";
import { NamesIn, PlainNamesIn } from "../../components/nara-name.tsx";
import { Time } from "../../components/time.tsx";
import { withJoke } from "../../components/with-joke.ts";
import { arrivalText, proofText } from "./events/event-origin.ts";
import { valueText } from "./opinion-values.ts";
import { Trouble } from "./parts.tsx";

/** @param props.id any text, because it comes from the address. */
export const Event = (props: { readonly id: string }) => {
  const texts = useTexts("event");
  // The nara may have learned something.
  const event = askNara("event", () => ({ id: props.id }), { everyMs: 5000 });
  return (
    <Dialog id="event" title={texts.title}>
      <Trouble why={event.trouble()} />
      <Show when={event.value() === null}>
        <p class="empty">{texts.notFound}</p>
      </Show>
      <Show when={event.value()}>{(found) => <EventContent event={found()} />}</Show>
    </Dialog>
  );
};

const EventContent = (props: { readonly event: EventView }) => {
  const { now, catalogue, names } = usePage();
  const { event: texts, common, dates, jokes, opinions, titles } = catalogue;
  /** The nara that the event is about, and the one to which that nara did something. */
  const naras = (): readonly string[] => {
    const { kind, about, target = "" } = props.event;
    return [...new Set([about, kind === "social" ? target : ""])].filter((name) => name !== "");
  };
  const detail = (): string => {
    const joke = withJoke(jokes, props.event);
    return isNotableOwnIdea(props.event, names.kindOf) ? catalogue.diary.ownIdea(joke) : joke;
  };
  return (
    <>
      <article class="event-story">
        <p class="buttons">
          <For each={naras()}>
            {(name) => (
              <Link view="nara" subject={name} label={texts.visit(name)}>
                <Face name={name} size={96} />
              </Link>
            )}
          </For>
        </p>
        <h3>
          <span aria-hidden="true">{props.event.icon}</span>{" "}
          <NamesIn text={props.event.text} among={naras()} />
        </h3>
        <p class="story-line">
          <bdi>
            <PlainNamesIn text={detail()} />
          </bdi>
        </p>
        <p class="help">
          <Time atMs={props.event.atMs}>{dates.dateAndTime(props.event.atMs)}</Time>
          {props.event.signed || ` · ${texts.notSigned}`}
        </p>
      </article>
      <div class="group">
        <Fold title={titles.views.hood()}>
          <p>
            {proofText(texts, props.event)} {arrivalText(texts, props.event.arrival)}
          </p>
          <ul class="rows">
            <For each={props.event.effects} fallback={<li>{texts.noEffects}</li>}>
              {(effect) => (
                <li>
                  <bdi translate="no">{effect.about}</bdi> · {opinions.beliefs[effect.belief]}:{" "}
                  <strong>{valueText(opinions, common, effect.belief, effect.value, now())}</strong>
                </li>
              )}
            </For>
          </ul>
          <p class="help">{texts.source}</p>
          <pre>
            <code translate="no">{props.event.source}</code>
          </pre>
        </Fold>
      </div>
    </>
  );
};
