/** A sheet with one event: what happened, who says so, and what follows from it. */

import { For, Show } from "solid-js";
import type { EventEffect, EventView } from "../../../../nara/view/view.ts";
import { askNara } from "../../../app/ask-nara.ts";
import { Link } from "../../../app/navigation.tsx";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Face } from "../../../components/creature/creature.tsx";
import { Dialog } from "../../../components/dialog.tsx";
import { Time } from "../../../components/time.tsx";
import { withJoke } from "../../../components/with-joke.ts";
import { valueText } from "../beliefs/opinion-values.ts";
import "./event.css";
import { arrivalText, proofText } from "./event-origin.ts";
import { thoughtsOf } from "./event-thoughts.ts";

/** @param props.id any text, because it comes from the address. */
export const Event = (props: { readonly id: string }) => {
  const texts = useTexts("event");
  const event = askNara("event", () => ({ id: props.id }), {
    // The nara may have learned something.
    everyMs: 5000,
  });
  return (
    <Dialog id="event" class="event" title={texts.title}>
      <Show when={event.trouble()}>{(why) => <p class="help trouble">{why()}</p>}</Show>
      <Show when={event.value() === null}>
        <p class="empty">
          <span aria-hidden="true">🕸️</span>
          {texts.notFound}
        </p>
      </Show>
      <Show when={event.value()}>{(found) => <EventContent event={found()} />}</Show>
    </Dialog>
  );
};

const EventContent = (props: { readonly event: EventView }) => {
  const { client, now } = usePage();
  const texts = useTexts("event");
  const jokes = useTexts("jokes");
  const { timeAgo } = useTexts("common");
  const { dateAndTime } = useTexts("dates");
  const thoughts = () =>
    thoughtsOf(texts, props.event.effects, client.view.me.name, (atMs) => timeAgo(now(), atMs));
  return (
    <>
      <article class="event-story" aria-labelledby="event-text">
        <Face name={props.event.about} size={96} />
        <div>
          <p id="event-text" class="event-text">
            <span aria-hidden="true">{props.event.icon}</span> <bdi>{props.event.text}</bdi>
          </p>
          <Show when={props.event.detail !== ""}>
            <p class="entry-detail">
              <bdi>{withJoke(jokes, props.event)}</bdi>
            </p>
          </Show>
          <p class="soft">
            {timeAgo(now(), props.event.atMs)},{" "}
            <Time atMs={props.event.atMs}>{dateAndTime(props.event.atMs)}</Time>
          </p>
        </div>
      </article>
      <For each={narasToVisit(props.event)}>
        {(name) => (
          <p>
            <Link view="nara" subject={name} class="button">
              {texts.visit(<bdi>{name}</bdi>)}
            </Link>
          </p>
        )}
      </For>
      <section aria-labelledby="event-proof-title">
        <h3 id="event-proof-title">{texts.originTitle}</h3>
        <p>
          {proofText(texts, props.event)} {arrivalText(texts, props.event.arrival)}
        </p>
      </section>
      <Show when={thoughts().length > 0 || props.event.effects.length === 0}>
        <section aria-labelledby="event-effects-title">
          <h3 id="event-effects-title">{texts.effectsTitle}</h3>
          <p>{thoughts().join(" ") || texts.noEffects}</p>
        </section>
      </Show>
      <details class="event-source">
        <summary class="button">{texts.details}</summary>
        <Show when={props.event.effects.length > 0}>
          <ul class="effects">
            <For each={props.event.effects}>{(effect) => <Effect effect={effect} />}</For>
          </ul>
        </Show>
        <dl class="facts">
          <div>
            <dt>{texts.id}</dt>
            <dd>
              <code>{props.event.id}</code>
            </dd>
          </div>
        </dl>
        <p class="help">{texts.source}</p>
        <pre tabindex="0">
          <code>{props.event.source}</code>
        </pre>
      </details>
    </>
  );
};

/** The nara that the event is about, and the one to which that nara did something. */
const narasToVisit = ({ kind, about, target = "" }: EventView): readonly string[] =>
  [...new Set([about, kind === "social" ? target : ""])].filter((name) => name !== "");

const Effect = (props: { readonly effect: EventEffect }) => {
  const { now } = usePage();
  const opinions = useTexts("opinions");
  const common = useTexts("common");
  const label = (): string =>
    props.effect.belief === "clout"
      ? opinions.cloutOfEvent
      : opinions.beliefs[props.effect.belief].toLowerCase();
  return (
    <li>
      <span>
        <bdi>{props.effect.about}</bdi>, {label()}:{" "}
        <strong>
          {valueText(opinions, common, props.effect.belief, props.effect.value, now())}
        </strong>
      </span>
      <span class="badge status" title={opinions.statusMeaning[props.effect.status]}>
        {opinions.status[props.effect.status]}
      </span>
    </li>
  );
};
