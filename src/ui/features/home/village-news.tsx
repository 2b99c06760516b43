/** What a member must not miss: the pinned postcard, and the loss of the village. */

import { type ParentProps, Show } from "solid-js";
import type { ClosedVillage } from "../../../app/base/village-api.ts";
import { NaraName } from "../../components/nara-name.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { LinkButton } from "../../navigation/navigation.tsx";

/** @param props.children the buttons */
export const PinnedPostcard = (
  props: ParentProps<{ readonly card: NonNullable<ClosedVillage["pinned"]> }>,
) => {
  const { now } = usePage();
  const { pinned } = useTexts("villageNews");
  const { timeAgo } = useTexts("common");
  return (
    <section class="notice pinned-postcard" aria-label={pinned}>
      <p class="help">
        <b>{pinned}</b> · <NaraName name={props.card.from.name} /> ·{" "}
        {timeAgo(now(), Math.min(now(), props.card.atMs))}
      </p>
      <p class="pinned-message" dir="auto" translate="no">
        {props.card.message}
      </p>
      {props.children}
    </section>
  );
};

export const VillageNews = () => {
  const { client } = usePage();
  const texts = useTexts("villageNews");
  const village = () => client.view.closedVillage;
  return (
    <>
      <Show when={village().isPinnedUnread && village().current?.pinned}>
        {(card) => (
          <PinnedPostcard card={card()}>
            <p>
              <LinkButton onClick={() => client.request("markPinnedRead", [card().id])}>
                {texts.read}
              </LinkButton>
            </p>
          </PinnedPostcard>
        )}
      </Show>
      <Show when={village().lost}>
        {(lost) => (
          <p class="notice" role="status">
            {texts[lost().isClosed ? "closed" : "removed"](`\u2068${lost().name}\u2069`)}{" "}
            <LinkButton onClick={() => client.request("forgetLostVillage", [])}>
              {texts.read}
            </LinkButton>
          </p>
        )}
      </Show>
    </>
  );
};
