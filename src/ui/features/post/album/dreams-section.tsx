/** The places that were dreamed of, in the order of their discovery, followed by hints about some others. */
import { createMemo, For, Show } from "solid-js";
import { isPlace, placeNames, places } from "../../../../nara/services/dreams/places.ts";
import { askNara } from "../../../base/ask-nara.ts";
import { usePage } from "../../../base/page-context.ts";
import type { DreamViews } from "../../dreams/dream-views.tsx";
import { AlbumSection, EmptySlot, Slot } from "./slot.tsx";

const maxEmptySlots = 9;

export const DreamsSection = ({ views }: { readonly views: DreamViews }) => {
  const { client, catalogue } = usePage();
  const { texts, DreamImage, DreamPrint } = views;
  const { value: dreams } = askNara("listDreams", (): [] => [], {
    again: () => [client.view.me.id, client.view.dreams.count],
  });
  const found = createMemo(() => [...new Set(dreams()?.map(({ place }) => place))].filter(isPlace));
  const newestAt = (place: string) =>
    (dreams() ?? []).filter((dream) => dream.place === place).reverse();

  return (
    <AlbumSection
      title={texts.labels.dreams}
      count={catalogue.album.collected(client.view.dreams.placeCount, placeNames.length)}
    >
      <ul class="slots">
        <For each={found()}>
          {(place) => (
            <Slot
              title={texts.places[place].title}
              thumbnail={
                <Show when={newestAt(place)[0]}>{(dream) => <DreamImage picture={dream()} />}</Show>
              }
            >
              <For each={newestAt(place)}>{(dream) => <DreamPrint dream={dream} />}</For>
            </Slot>
          )}
        </For>
        <For each={placeNames.filter((place) => !found().includes(place)).slice(0, maxEmptySlots)}>
          {(place) => (
            <EmptySlot>
              <Show
                when={places[place]}
                fallback={
                  <span role="img" aria-label={texts.labels.undiscovered}>
                    ?
                  </span>
                }
              >
                {(occasion) => texts.hints[occasion()]}
              </Show>
            </EmptySlot>
          )}
        </For>
      </ul>
    </AlbumSection>
  );
};
