/** The album: dreams, presents, postcards and other keepsakes, with empty slots that give hints. */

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
import { isPlace, placeNames, places } from "../../../../nara/services/dreams/places.ts";
import { askNara } from "../../../base/ask-nara.ts";
import { shareImage } from "../../../base/downloads.ts";
import { Link } from "../../../base/navigation.tsx";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { Dialog } from "../../../components/layout.tsx";
import { PlainNamesIn } from "../../../components/nara-name.tsx";
import { Rows } from "../../../components/part.tsx";
import type { DreamViews } from "../../dreams/dream-views.tsx";
import { WithDreamViews } from "../../dreams/load-dreams.tsx";
import { WithPresentViews } from "../../residents/residents.tsx";
import { keepSouvenirs, postcardOf, type Souvenir, useAlbum } from "../souvenir.ts";
import { type CardWords, type DrawingStyle, drawSouvenir, wordsOf } from "./draw-souvenir.ts";
import "./album.css";

const perPage = 11;

const isPostcard = ({ kind }: Souvenir): boolean =>
  kind === "postcard" || kind === "resident-postcard";

export const AlbumSheet = () => {
  const texts = useTexts("album");
  const album = useAlbum();
  const error = keepSouvenirs();
  const postcards = () => album.souvenirs().filter(isPostcard);
  const keepsakes = () => album.souvenirs().filter((souvenir) => !isPostcard(souvenir));

  return (
    <Dialog id="album" class="album" title={texts.title}>
      <Show when={error()}>
        <p class="help trouble">{error()}</p>
      </Show>
      <WithDreamViews>{(views) => <DreamsSection views={views} />}</WithDreamViews>
      <WithPresentViews>{(views) => <views.PresentSlots texts={views.texts} />}</WithPresentViews>
      <Souvenirs title={texts.postcards} souvenirs={postcards()}>
        <Link view="post">{texts.postcardHint}</Link>
      </Souvenirs>
      <Souvenirs title={texts.keepsakes} souvenirs={keepsakes()}>
        <Link view="neighbours">{texts.keepsakeHint}</Link>
      </Souvenirs>
    </Dialog>
  );
};

/** @param props.children the hint in the empty slot at the end */
const Souvenirs = (
  props: ParentProps<{ readonly title: string; readonly souvenirs: readonly Souvenir[] }>,
) => {
  const texts = useTexts("album");
  const [shown, setShown] = createSignal(perPage);
  return (
    <AlbumSection title={props.title} count={String(props.souvenirs.length)}>
      <ul class="slots">
        <Rows each={props.souvenirs.slice(0, shown())}>
          {(souvenir) => <SouvenirSlot souvenir={souvenir} />}
        </Rows>
        <EmptySlot>{props.children}</EmptySlot>
      </ul>
      <Show when={props.souvenirs.length > shown()}>
        <button type="button" class="more" onClick={() => setShown(shown() + perPage)}>
          {texts.showMore}
        </button>
      </Show>
    </AlbumSection>
  );
};

const SouvenirSlot = (props: { readonly souvenir: Souvenir }) => {
  const { catalogue, names } = usePage();
  const words = createMemo(() => wordsOf(catalogue, props.souvenir, names.shownName));
  const isCard = isPostcard(props.souvenir);
  return (
    <Slot
      title={
        <span>
          <PlainNamesIn text={words().title} />
        </span>
      }
      thumbnail={
        <span class="souvenir-thumbnail" classList={{ "postcard-thumbnail": isCard }}>
          <Show when={!isCard}>
            <span aria-hidden="true">
              {props.souvenir.marks.slice(0, 2).map(({ stamp }) => stamp)}
            </span>
          </Show>
          <span dir="auto">
            <PlainNamesIn text={isCard ? words().text : words().title} />
          </span>
        </span>
      }
    >
      <Card souvenir={props.souvenir} words={words()} />
    </Slot>
  );
};

const Card = (props: { readonly souvenir: Souvenir; readonly words: CardWords }) => {
  const { names } = usePage();
  const texts = useTexts("album");
  const marks = () => props.souvenir.marks.map(({ nara }) => names.shownName(nara));
  const draw = (target: HTMLCanvasElement) =>
    drawSouvenir(target, props.souvenir, props.words, currentStyle(), 2);
  let canvas!: HTMLCanvasElement;
  // The drawing reads the names only after it has waited for the creature.
  createEffect(on([() => props.words, marks], () => draw(canvas)));
  const share = async (): Promise<void> => {
    const { nara, kind } = props.souvenir;
    await draw(canvas);
    await shareImage(canvas, `${nara.name}-${kind}.png`);
  };
  return (
    <div class="souvenir">
      <canvas ref={canvas} role="img" aria-label={texts.description(props.words.text, marks())} />
      <div class="buttons">
        <Show when={postcardOf(props.souvenir)}>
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

/** The card looks like the page. */
const currentStyle = (): DrawingStyle => {
  const page = getComputedStyle(document.documentElement);
  return {
    withoutEyes: document.documentElement.hasAttribute("data-without-eyes"),
    isDark: matchMedia("(prefers-color-scheme: dark)").matches,
    font: page.getPropertyValue("--story"),
  };
};

const maxEmptySlots = 9;

/** The places that were dreamed of, in the order of their discovery, followed by hints about some others. */
const DreamsSection = ({ views }: { readonly views: DreamViews }) => {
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

const AlbumSection = (props: ParentProps<{ readonly title: string; readonly count: string }>) => (
  <section class="album-section">
    <h3>
      {props.title} <small>{props.count}</small>
    </h3>
    {props.children}
  </section>
);

/** A thumbnail that expands to a whole row. Its children are rendered only while it is open. */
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

const EmptySlot = (props: ParentProps) => <li class="slot empty-slot">{props.children}</li>;
