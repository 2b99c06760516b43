/** The sentence under the name of my nara: what is happening, or what happened to my nara last. */
import { createEffect, createSignal, on, onCleanup, Show } from "solid-js";
import { usePage, useTexts } from "../page-context.ts";
import { shownOnline } from "../shown-online.ts";
import { commonTexts } from "../texts/en/common.ts";
import { sceneTexts } from "../texts/en/scene.ts";
import { Link } from "../views/navigation.tsx";
import { type News, sentenceOf } from "./scenes.ts";
import { TeaseBack } from "./tease-back.tsx";

/** It is older than "just now" after this time. */
const freshMs = 60_000;
/** After this time, a sentence about others gives way to the last one about my nara. */
const aboutOthersMs = 14_000;

interface SentenceProps {
  /** The news of the last scene. */
  readonly played: readonly News[];
  /** The news of the last scene in which my nara took part. */
  readonly mine: readonly News[];
}

/** A click opens the event, or the nara that the sentence is about. */
export const Sentence = (props: SentenceProps) => {
  const { client, now } = usePage();
  const texts = useTexts(sceneTexts);
  const common = useTexts(commonTexts);
  const [isOver, setOver] = createSignal(false);
  createEffect(
    on(
      () => props.played,
      () => {
        setOver(false);
        const timer = window.setTimeout(() => setOver(true), aboutOthersMs);
        onCleanup(() => window.clearTimeout(timer));
      },
    ),
  );
  /** Screen readers have said this sentence before. */
  const isRepeated = (): boolean =>
    isOver() && props.mine.length > 0 && props.mine !== props.played;
  const shown = (): readonly News[] => (isRepeated() ? props.mine : props.played);
  const news = () => shown().at(-1);
  const isOffline = (): boolean => client.view.plaza.state === "offline";
  const text = (): string =>
    isOffline() ? texts.offline : sentenceOf(texts, shown(), client.view.me.name) || texts.noNews;
  const isOld = (): boolean => !isOffline() && now() - (news()?.atMs ?? now()) > freshMs;
  const link = () => {
    const one = news();
    if (one === undefined || isOffline()) return undefined;
    if (shown().length > 1) return { view: "neighbours" } as const;
    if (one.eventId !== "") return { view: "event", subject: one.eventId } as const;
    const other = one.actor === client.view.me.name ? one.target : one.actor;
    return other === "" ? undefined : ({ view: "nara", subject: other } as const);
  };
  /** The neighbour that has teased my nara, while it is online. */
  const teaser = (): string | undefined => {
    const { view } = client;
    const one = news();
    if (one?.name !== "social tease" || one.target !== view.me.name || isOffline())
      return undefined;
    const neighbour = view.neighbours.find(({ name }) => name === one.actor);
    return neighbour && shownOnline(neighbour, view) === "ONLINE" ? neighbour.name : undefined;
  };
  return (
    <div class="latest">
      <span role="status" aria-live={isRepeated() && !isOffline() ? "off" : "polite"}>
        <Show when={link()} fallback={text()}>
          {(to) => (
            <Link {...to()} class="link">
              {text()}
            </Link>
          )}
        </Show>
      </span>
      <Show when={isOld()}>
        <span class="soft">{common.timeAgo(now(), news()?.atMs ?? 0)}</span>
      </Show>
      <Show when={teaser()} keyed>
        {(name) => <TeaseBack name={name} />}
      </Show>
    </div>
  );
};
