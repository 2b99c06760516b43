/**
 * The album dialog. It shows what the user has collected: dreams (pictures that the nara composes
 * daily), presents from residents, postcards and other items.
 */

import {
  createEffect,
  createMemo,
  createSignal,
  For,
  type JSX,
  on,
  type ParentProps,
  Show,
} from "solid-js";
import { isPlace } from "../../../../app/services/dreams/places.ts";
import { type AlbumItem, postcardOf } from "../../../../app/view/album-items.ts";
import { createPacedList } from "../../../base/paced.ts";
import { shareImage } from "../../../browser/downloads.ts";
import { Rows } from "../../../components/boundary.tsx";
import { Dialog } from "../../../components/layout.tsx";
import { hiddenWords, Prose } from "../../../components/nara-name.tsx";
import { withCharacter } from "../../../context/display-context.ts";
import { usePage } from "../../../context/page-context.ts";
import { createQuery } from "../../../context/query.ts";
import { useViewTexts } from "../../../context/view-texts.ts";
import { Link } from "../../../navigation/navigation.tsx";
import { attainablePlaces } from "../../dreams/attainable-places.ts";
import type { DreamViews } from "../../dreams/dream-views.tsx";
import { WithDreamViews } from "../../dreams/load-dreams.tsx";
import { WithPresentViews } from "../../residents/residents.tsx";
import { followAlbum, useAlbum } from "../album-items.ts";
import {
  type CardTexts,
  type DrawingStyle,
  describeAlbumItem,
  drawAlbumItem,
} from "./draw-album-item.ts";
import "./album.css";

const perPage = 11;

const postcardKinds: AlbumItem["kind"][] = ["postcard", "resident-postcard"];
const keepsakeKinds: AlbumItem["kind"][] = ["stamp", "game", "checkpoint"];

/** Queries the shown items of a section. One that has been shown stays, as in base/cut.ts. */
function useSection(kinds: AlbumItem["kind"][]) {
  const [count, setCount] = createSignal(perPage);
  let sinceMs: number | undefined;
  const { items, isLoading } = useAlbum(() => ({ kinds, count: count(), sinceMs }));
  createEffect(() => {
    sinceMs = items().at(-1)?.atMs;
  });
  const total = createQuery("countAlbumItems", () => [{ kinds }], followAlbum());
  return {
    items,
    isEmpty: (): boolean => !isLoading() && items().length === 0,
    total: (): number => total.value() ?? items().length,
    showMore: () => setCount(items().length + perPage),
  };
}

export const AlbumSheet = () => {
  const { view } = usePage().client;
  const texts = useViewTexts("album");
  const [postcards, keepsakes] = [useSection(postcardKinds), useSection(keepsakeKinds)];
  const isEmpty = (): boolean =>
    postcards.isEmpty() &&
    keepsakes.isEmpty() &&
    view.dreams.count === 0 &&
    !view.presents.characters.some(({ presents }) =>
      presents.some(({ state }) => state === "opened"),
    );

  return (
    <Dialog id="album" class="album" title={texts.title}>
      <Show when={isEmpty()}>
        <p class="story-line">{texts.empty}</p>
      </Show>
      <WithDreamViews>{(views) => <DreamsSection views={views} />}</WithDreamViews>
      <WithPresentViews>{(views) => <views.PresentSlots texts={views.texts} />}</WithPresentViews>
      <ItemSection title={texts.postcards} {...postcards} />
      <ItemSection title={texts.keepsakes} {...keepsakes} />
    </Dialog>
  );
};

/** Renders a paginated section of the album, unless it is empty. */
const ItemSection = (props: { readonly title: string } & ReturnType<typeof useSection>) => {
  const texts = useViewTexts("album");
  return (
    <Show when={props.items().length > 0}>
      <AlbumSection title={props.title} count={String(props.total())}>
        <ul class="slots">
          <Rows each={props.items()}>{(item) => <ItemSlot item={item} />}</Rows>
        </ul>
        <Show when={props.total() > props.items().length}>
          <button type="button" class="more" onClick={props.showMore}>
            {texts.showMore}
          </button>
        </Show>
      </AlbumSection>
    </Show>
  );
};

const ItemSlot = (props: { readonly item: AlbumItem }) => {
  const { catalogue, names, translateNews } = usePage();
  const texts = {
    ...catalogue,
    album: useViewTexts("album"),
    postcards: useViewTexts("postcards"),
  };
  const words = createMemo(() => {
    const { item } = props;
    const text = item.kind === "resident-postcard" ? translateNews(item.text) : item.text;
    return describeAlbumItem(texts, { ...item, text }, names.shownName);
  });
  const isCard = postcardKinds.includes(props.item.kind);
  return (
    <Slot
      title={
        <span>
          <Prose text={words().title} />
        </span>
      }
      thumbnail={
        <span class="album-item-thumbnail" classList={{ "postcard-thumbnail": isCard }}>
          <Show when={!isCard}>
            <span aria-hidden="true">{props.item.marks.slice(0, 2).map(({ stamp }) => stamp)}</span>
          </Show>
          <span dir="auto">
            <Prose text={isCard ? words().text : words().title} />
          </span>
        </span>
      }
    >
      <Card item={props.item} words={words()} />
    </Slot>
  );
};

const Card = (props: { readonly item: AlbumItem; readonly words: CardTexts }) => {
  const { appearanceOf, names } = usePage();
  const texts = useViewTexts("album");
  const item = () => ({ ...props.item, nara: withCharacter(props.item.nara, appearanceOf) });
  const marks = () => props.item.marks.map(({ nara }) => names.shownName(nara));
  const draw = (target: HTMLCanvasElement) =>
    drawAlbumItem(target, item(), props.words, currentStyle(), 2);
  let canvas!: HTMLCanvasElement;
  // List the dependencies explicitly. `drawAlbumItem` reads the names only after an `await`, where
  // Solid no longer tracks them.
  createEffect(on([() => props.words, marks], () => draw(canvas)));
  const share = async (): Promise<void> => {
    const { nara, kind } = props.item;
    await draw(canvas);
    await shareImage(canvas, `${nara.name}-${kind}.png`);
  };
  return (
    <div class="album-item">
      <canvas ref={canvas} role="img" aria-label={texts.description(props.words.text, marks())} />
      <div class="buttons">
        <Show when={postcardOf(props.item)}>
          {(card) => (
            <Link view="postcard" subject={card().id} class="button">
              {texts.showJourney}
            </Link>
          )}
        </Show>
        <button type="button" onClick={() => void share()}>
          {texts.share}
        </button>
      </div>
    </div>
  );
};

/** Returns the page's current theme, so that the card is drawn to match it. */
const currentStyle = (): DrawingStyle => {
  const page = getComputedStyle(document.documentElement);
  return {
    withoutEyes: document.documentElement.hasAttribute("data-without-eyes"),
    isDark: matchMedia("(prefers-color-scheme: dark)").matches,
    font: page.getPropertyValue("--story"),
  };
};

/** Shows the places in which the nara's dreams have been set, in order of discovery. */
const DreamsSection = ({ views }: { readonly views: DreamViews }) => {
  const { client } = usePage();
  const { collected } = useViewTexts("album");
  const { texts, DreamImage, DreamPrint } = views;
  const { value: dreams } = createQuery("listDreams", (): [] => [], {
    refetchOn: () => [client.view.me.id, client.view.dreams.count],
  });
  const found = createMemo(() => [...new Set(dreams()?.map(({ place }) => place))].filter(isPlace));
  const total = () => new Set([...found(), ...attainablePlaces(client)]).size;
  const newestAt = (place: string) =>
    (dreams() ?? []).filter((dream) => dream.place === place).reverse();
  const Places = () => {
    // Drawing a picture takes about as long as a frame.
    const drawn = createPacedList(found, 1);
    return (
      <ul class="slots">
        <For each={found()}>
          {(place) => (
            <Slot
              title={texts.places[place].title}
              thumbnail={
                <Show
                  when={drawn().includes(place)}
                  fallback={
                    <span class="undrawn-dream">{hiddenWords(texts.places[place].title)}</span>
                  }
                >
                  <Show when={newestAt(place)[0]}>
                    {(dream) => <DreamImage picture={dream()} />}
                  </Show>
                </Show>
              }
            >
              <For each={newestAt(place)}>{(dream) => <DreamPrint dream={dream} />}</For>
            </Slot>
          )}
        </For>
      </ul>
    );
  };

  return (
    <Show when={found().length > 0}>
      <AlbumSection
        title={texts.labels.dreams}
        count={collected(client.view.dreams.placeCount, total())}
      >
        <Places />
      </AlbumSection>
    </Show>
  );
};

const AlbumSection = (props: ParentProps<{ readonly title: string; readonly count: string }>) => (
  <section class="album-section">
    <h3>
      {props.title} <small>{props.count}</small>
    </h3>
    {props.children}
  </section>
);

/** A thumbnail that expands to a full row. Its children are rendered only while it is expanded. */
export const Slot = (
  props: ParentProps<{ readonly title: JSX.Element; readonly thumbnail: JSX.Element }>,
) => {
  const [isOpen, setOpen] = createSignal(false);
  const onToggle = ({ currentTarget }: { currentTarget: HTMLDetailsElement }): void => {
    setOpen(currentTarget.open);
    if (currentTarget.open) currentTarget.scrollIntoView({ block: "nearest" });
  };
  return (
    <li class="slot">
      <details name="album" onToggle={onToggle}>
        <summary>
          <Show when={isOpen()} fallback={props.thumbnail}>
            {props.title}
          </Show>
        </summary>
        <Show when={isOpen()}>{props.children}</Show>
      </details>
    </li>
  );
};
