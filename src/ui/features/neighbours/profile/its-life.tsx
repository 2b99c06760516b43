/** How a nara lives: when it was awake, who its friends are, and how popular it is. */

import { For, type JSX, Show } from "solid-js";
import type { Barrio, LifeView } from "../../../../nara/view/view.ts";
import { askNara } from "../../../app/ask-nara.ts";
import { Link } from "../../../app/navigation.tsx";
import { usePage, useTexts } from "../../../app/page-context.ts";
import { Face } from "../../../components/creature/creature.tsx";
import "./its-life.css";
import { type AwakeDay, awakeDays } from "./awake-days.ts";

interface ItsLifeProps {
  readonly name: string;
  readonly heading: JSX.Element;
  readonly barrio?: Barrio | undefined;
}

export const ItsLife = (props: ItsLifeProps) => {
  const life = askNara("life", () => ({ name: props.name }), { everyMs: 15_000 });
  return <Show when={life.value()}>{(found) => <Life {...props} life={found()} />}</Show>;
};

const Life = (props: ItsLifeProps & { readonly life: LifeView }) => {
  const { client, now } = usePage();
  const texts = useTexts("life");
  const shownName = () =>
    props.name === client.view.me.name ? texts.itself : <bdi>{props.name}</bdi>;
  const days = () => awakeDays(props.life.online, now());
  const barrio = () => (props.barrio?.name === "" ? undefined : props.barrio);
  const friends = () => props.life.bestFriends;
  return (
    <section class="its-life" aria-label={texts.title}>
      {props.heading}
      <Show when={days().length > 0}>
        <figure class="awake">
          <figcaption class="soft">{texts.awake}</figcaption>
          <ul>
            <For each={days()}>{(day) => <Day day={day} />}</For>
          </ul>
        </figure>
      </Show>
      <ul class="life-facts">
        <Show when={friends().to}>
          {(friend) => (
            <Friend name={friend().name}>
              {texts.teasesMost(<FriendName name={friend().name} />)}
            </Friend>
          )}
        </Show>
        <Show when={friends().from}>
          {(friend) => (
            <Friend name={friend().name}>
              {texts.teasedMostBy(<FriendName name={friend().name} />)}
            </Friend>
          )}
        </Show>
        <Show when={props.life.place > 0}>
          <li>
            <span class="life-icon" aria-hidden="true">
              🪜
            </span>
            <span>
              {texts.place<JSX.Element>(shownName(), props.life.place, (words) => (
                <Link view="clout">{words}</Link>
              ))}
            </span>
          </li>
        </Show>
        <Show when={barrio()}>
          {(found) => (
            <li>
              <span class="life-icon" aria-hidden="true">
                {found().emoji}
              </span>
              <span>{texts.barrio(found().name)}</span>
            </li>
          )}
        </Show>
      </ul>
    </section>
  );
};

const Friend = (props: { readonly name: string; readonly children: JSX.Element }) => (
  <li>
    <Face name={props.name} size={36} />
    <span>{props.children}</span>
  </li>
);

const FriendName = (props: { readonly name: string }) => {
  const { client } = usePage();
  const texts = useTexts("life");
  return (
    <Show when={props.name !== client.view.me.name} fallback={texts.yourNara}>
      <Link view="nara" subject={props.name}>
        <bdi>{props.name}</bdi>
      </Link>
    </Show>
  );
};

const Day = (props: { readonly day: AwakeDay }) => {
  const { duration } = useTexts("common");
  const { weekday } = useTexts("dates");
  return (
    <li>
      <span>{weekday(props.day.startMs)}</span>
      <svg aria-hidden="true">
        <For each={props.day.spans}>
          {({ from, to }) => (
            <rect
              x={`${100 * from}%`}
              width={`${100 * Math.max(0.006, to - from)}%`}
              height="100%"
            />
          )}
        </For>
      </svg>
      <span class="soft">{duration(props.day.awakeMs)}</span>
    </li>
  );
};
