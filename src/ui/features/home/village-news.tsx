/** What a member must not miss: the pinned postcard, and the loss of the village. */

import { Show } from "solid-js";
import { PinnedPostcard } from "../../components/pinned-postcard.tsx";
import { useTexts } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { LinkButton } from "../../navigation/navigation.tsx";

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
