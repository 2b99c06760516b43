/** A sheet with one postcard of my nara. */

import { createResource, Show } from "solid-js";
import { usePage, useTexts } from "../../app/page-context.ts";
import { Dialog } from "../../components/dialog.tsx";
import { openAlbum } from "./album/album.ts";
import { postcardOf, returnedCards } from "./album/souvenir.ts";
import { ReturnedPostcard } from "./returned-postcard.tsx";
import { TravellingPostcard } from "./travelling-postcard.tsx";
import "./postcards.css";

/** @param props.id any text, because it comes from the address. */
export const Postcard = (props: { readonly id: string }) => {
  const { client } = usePage();
  const texts = useTexts("postcards");
  const [album] = createResource(openAlbum().read);
  const returned = () => client.view.postcards.home.find(({ id }) => id === props.id);
  /** The nara has forgotten it, or another one sent it. */
  const kept = () =>
    returned() ? undefined : album()?.find((one) => postcardOf(one)?.id === props.id);
  const ownCards = () =>
    returnedCards(
      album.latest?.filter(({ nara }) => nara.id === client.view.me.id) ?? [],
      client.view.postcards.home,
    );
  const travelling = () => client.view.postcards.underWay.find(({ id }) => id === props.id);
  return (
    <Dialog id="postcard" class="postcards" title={texts.sheetTitle}>
      <ul>
        <Show when={returned()}>
          {(card) => <ReturnedPostcard card={card()} ownCards={ownCards()} id="card" />}
        </Show>
        <Show when={kept()}>
          {(one) => (
            <Show when={postcardOf(one())}>
              {(card) => (
                <ReturnedPostcard
                  card={card()}
                  ownCards={ownCards()}
                  id="card"
                  sender={{ ...one().nara }}
                />
              )}
            </Show>
          )}
        </Show>
        <Show when={travelling()}>{(card) => <TravellingPostcard card={card()} />}</Show>
      </ul>
      <Show when={!album.loading && !returned() && !kept() && !travelling()}>
        <p class="empty">
          <span aria-hidden="true">📮</span>
          {texts.notFound}
        </p>
      </Show>
    </Dialog>
  );
};
