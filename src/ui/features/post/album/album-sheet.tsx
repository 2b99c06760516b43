/** The album: dreams, presents, postcards and other keepsakes, with empty slots that give hints. */

import { createEffect, createMemo, createSignal, type JSX, on, Show } from "solid-js";
import { type Souvenir, useAlbum } from "../../../base/album.ts";
import { Link } from "../../../base/navigation.tsx";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { Dialog } from "../../../components/dialog.tsx";
import { shareImage } from "../../../components/download-file.ts";
import { PlainNamesIn } from "../../../components/nara-name.tsx";
import { Part, Rows } from "../../../components/part.tsx";
import { WithDreamViews } from "../../dreams/load-dreams.tsx";
import { PresentsSection } from "../../residents/residents.tsx";
import { postcardOf } from "../souvenir.ts";
import { type DrawingStyle, drawSouvenir } from "./draw-souvenir.ts";
import { DreamsSection } from "./dreams-section.tsx";
import { keepSouvenirs } from "./keep-souvenirs.ts";
import { AlbumSection, EmptySlot, Slot } from "./slot.tsx";
import { type CardWords, wordsOf } from "./souvenir-words.ts";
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
      <Part>
        <PresentsSection />
      </Part>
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
const Souvenirs = (props: {
  readonly title: string;
  readonly souvenirs: readonly Souvenir[];
  readonly children: JSX.Element;
}) => {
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
