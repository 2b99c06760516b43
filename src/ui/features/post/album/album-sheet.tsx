/** A sheet with the souvenirs. Each one can be shared as a picture. */

import { createEffect, createMemo, createSignal, on, Show } from "solid-js";
import { type Souvenir, useAlbum } from "../../../base/album.ts";
import { Link } from "../../../base/navigation.tsx";
import { usePage, useTexts } from "../../../base/page-context.ts";
import { Dialog } from "../../../components/dialog.tsx";
import { hiddenWords } from "../../../components/hidden-words.tsx";
import { PlainNamesIn } from "../../../components/nara-name.tsx";
import { Rows } from "../../../components/part.tsx";
import { postcardOf } from "../souvenir.ts";
import { type DrawingStyle, drawSouvenir } from "./draw-souvenir.ts";
import { keepSouvenirs } from "./keep-souvenirs.ts";
import { shareSouvenir } from "./share-souvenir.ts";
import { wordsOf } from "./souvenir-words.ts";
import "./album.css";

const perPage = 12;

export const AlbumSheet = () => {
  const { client } = usePage();
  const texts = useTexts("album");
  const album = useAlbum();
  const error = keepSouvenirs(client);
  const [shown, setShown] = createSignal(perPage);
  const count = (): number => album.souvenirs().length;

  return (
    <Dialog id="album" class="album" title={texts.title}>
      <p class="story-line">{texts.introduction}</p>
      <Show when={error()}>
        <p class="help trouble">{error()}</p>
      </Show>
      <Show when={!album.isLoading() && !error() && count() === 0}>
        <div class="empty">
          <p>
            {texts.empty((words) => (
              <Link view="post">{words}</Link>
            ))}
          </p>
        </div>
      </Show>
      <ul class="souvenirs" aria-label={texts.list}>
        <Rows each={album.souvenirs().slice(0, shown())}>{(one) => <Card souvenir={one} />}</Rows>
      </ul>
      <Show when={count() > shown()}>
        <button type="button" class="more" onClick={() => setShown(shown() + perPage)}>
          {texts.showMore}
        </button>
      </Show>
      <Show when={count() >= client.view.album.maxPerKind}>
        <p class="help">{texts.room(client.view.album.maxPerKind)}</p>
      </Show>
    </Dialog>
  );
};

const Card = (props: { readonly souvenir: Souvenir }) => {
  const { catalogue, names } = usePage();
  const texts = useTexts("album");
  const words = createMemo(() => wordsOf(catalogue, props.souvenir, names.shownName));
  const marks = () => props.souvenir.marks.map(({ nara }) => names.shownName(nara));
  let canvas!: HTMLCanvasElement;
  // The drawing reads the names only after it has waited for the creature.
  createEffect(
    on([words, marks], () => drawSouvenir(canvas, props.souvenir, words(), presentStyle(), 1.5)),
  );
  const postcard = () => postcardOf(props.souvenir);
  return (
    <li>
      <canvas ref={canvas} role="img" aria-label={texts.description(words().text, marks())} />
      <div class="caption">
        <p>
          <Show when={postcard()} fallback={<PlainNamesIn text={words().title} />}>
            {(card) => (
              <Link view="postcard" subject={card().id}>
                {words().title}
              </Link>
            )}
          </Show>
        </p>
        <button
          type="button"
          onClick={() => void shareSouvenir(props.souvenir, words(), presentStyle())}
        >
          {texts.share(words().title, hiddenWords)}
        </button>
      </div>
    </li>
  );
};

/** The card looks like the page. */
const presentStyle = (): DrawingStyle => {
  const page = getComputedStyle(document.documentElement);
  return {
    withoutEyes: document.documentElement.hasAttribute("data-without-eyes"),
    isDark: matchMedia("(prefers-color-scheme: dark)").matches,
    font: page.getPropertyValue("--story"),
  };
};
