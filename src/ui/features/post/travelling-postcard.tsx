/** A postcard that has not returned yet, and what is known about its way. */

import { For, Show } from "solid-js";
import type { PostcardUnderWay } from "../../../nara/view/view.ts";
import { usePage, useTexts } from "../../app/page-context.ts";
import { travelStatus } from "./journey.ts";

/** The number of names shown on the way. The sentence below counts the others. */
const maxNames = 4;

export const TravellingPostcard = (props: { readonly card: PostcardUnderWay }) => {
  const { client, now } = usePage();
  const texts = useTexts("postcards");
  const { duration } = useTexts("common");
  const known = (): readonly string[] => {
    const { takenBy, seenBy } = props.card;
    return [...new Set([takenBy, ...seenBy])].filter((name) => name !== "").slice(0, maxNames);
  };
  return (
    <li class="travelling" data-lost={props.card.isLost ? "" : undefined}>
      <p class="travelling-message">{props.card.message}</p>
      <p class="route" aria-hidden="true">
        <span class="stop">
          <bdi>{client.view.me.name}</bdi>
        </span>
        <For each={known()}>
          {(name) => (
            <span class="stop">
              <bdi>{name}</bdi>
            </span>
          )}
        </For>
        <span class="stop somewhere">
          <Show when={props.card.isLost} fallback="?">
            {texts.lostStop}
          </Show>
        </span>
        <span class="stop home-stop">{texts.homeStop}</span>
      </p>
      <p class="help">{travelStatus(texts, props.card, duration(now() - props.card.sentAtMs))}</p>
    </li>
  );
};
