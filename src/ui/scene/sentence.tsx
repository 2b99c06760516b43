/** The sentence under the name of my nara: what is happening, or what happened last. */
import { Show } from "solid-js";
import { usePage, useTexts } from "../page-context.ts";
import { shownOnline } from "../shown-online.ts";
import { commonTexts } from "../texts/en/common.ts";
import { sceneTexts } from "../texts/en/scene.ts";
import { Link } from "../views/navigation.tsx";
import { type News, sentenceOf } from "./scenes.ts";
import { TeaseBack } from "./tease-back.tsx";

/** It is older than "just now" after this time. */
const freshMs = 60_000;

/** A click opens the event, or the nara that the sentence is about. */
export const Sentence = (props: { readonly news: readonly News[] }) => {
  const { client, now } = usePage();
  const texts = useTexts(sceneTexts);
  const common = useTexts(commonTexts);
  const news = () => props.news.at(-1);
  const isOffline = (): boolean => client.view.plaza.state === "offline";
  const text = (): string =>
    isOffline()
      ? texts.offline
      : sentenceOf(texts, props.news, client.view.me.name) || texts.noNews;
  const isOld = (): boolean => !isOffline() && now() - (news()?.atMs ?? now()) > freshMs;
  const link = () => {
    const one = news();
    if (one === undefined || isOffline()) return undefined;
    if (props.news.length > 1) return { view: "neighbours" } as const;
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
      <span role="status">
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
