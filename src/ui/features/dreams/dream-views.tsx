/**
 * Components that show a dream and let the user send it to a friend or share it as an image. A
 * dream is a picture with a caption, which the user's nara composes once a day
 * (docs/explanation/interface.md). This module is lazy-loaded by load-dreams.tsx.
 */

import { createMemo, createSignal, For, type JSX, onCleanup, Show } from "solid-js";
import { unwrap } from "solid-js/store";
import type { Dream } from "../../../app/services/dreams/dreams.ts";
import { captionsPerKind, isPlace, type Place } from "../../../app/services/dreams/places.ts";
import type { DreamPicture } from "../../../app/user-data/dream-picture.ts";
import type { FriendView } from "../../../app/view/view.ts";
import { shareImage, wrapLines } from "../../browser/downloads.ts";
import { createFeedback, Feedback } from "../../components/feedback.tsx";
import { useFriendName } from "../../contacts/friend-names.ts";
import { withCharacter } from "../../context/display-context.ts";
import { usePage } from "../../context/page-context.ts";
import { noonOf } from "../../context/time.ts";
import { LinkButton } from "../../navigation/navigation.tsx";
import { attainablePlaces } from "./attainable-places.ts";
import { drawDream } from "./pictures/draw-dream.ts";
import "./dreams.css";

export type DreamTexts = typeof import("../../../locales/en/dreams.ts");

/** The dream components, with the lazy-loaded texts of one language. */
export interface DreamViews {
  readonly texts: DreamTexts;
  /**
   * Renders the picture of a dream. Renders nothing if the dream's place (its setting) is unknown,
   * which happens when a newer version of the app created the dream.
   */
  DreamImage(props: { readonly picture: DreamPicture }): JSX.Element;
  /** Renders a dream like a photo print, with its caption and the buttons to send and share it. */
  DreamPrint(props: {
    readonly dream: Dream;
    readonly note?: string;
    readonly firstButton?: JSX.Element;
  }): JSX.Element;
  /** Shows today's dream on the Home page until the user dismisses it. */
  TodaysDream(props: { readonly dream: Dream; readonly isNewPlace: boolean }): JSX.Element;
  /**
   * Shows a button that makes the nara take a short nap and dream. Without it, a new user would
   * have to wait until the next day for the first dream.
   */
  NapOffer(props: { readonly onSleepChange: (isAsleep: boolean) => void }): JSX.Element;
}

const napDurationMs = 4000;

export function createDreamViews(texts: DreamTexts): DreamViews {
  const { labels } = texts;

  const DreamImage = (props: { readonly picture: DreamPicture }) => {
    const { appearanceOf, flags } = usePage();
    const picture = (): DreamPicture => ({
      ...props.picture,
      companions: props.picture.companions.map((nara) => withCharacter(nara, appearanceOf)),
    });
    const place = (): Place | undefined =>
      isPlace(props.picture.place) ? props.picture.place : undefined;
    return (
      <Show when={place()}>
        {(known) => (
          <img
            class="dream-image"
            src={imageUrl(known(), picture(), flags.has("without-eyes"))}
            alt={texts.places[known()].title}
            width="320"
            height="240"
          />
        )}
      </Show>
    );
  };

  function useCaption(dream: () => Dream): () => string {
    const { appearanceOf, client, names } = usePage();
    return createMemo(() => {
      const { place, caption, companions } = dream();
      if (!isPlace(place)) return "";
      const { alone, together } = texts.places[place];
      const [companion] = companions;
      const withName = together[caption - captionsPerKind];
      if (companion === undefined || withName === undefined) return alone[caption] ?? alone[0];
      // The user can send the caption, so it must not use a stranger's current nickname.
      const friend = client.view.friends.all.find(
        ({ id, name }) => id === companion.id && name === companion.name,
      );
      return withName(names.shownName(friend?.name ?? withCharacter(companion, appearanceOf)));
    });
  }

  const DreamPrint = (props: {
    readonly dream: Dream;
    /** The line below the caption. Defaults to the date of the dream. */
    readonly note?: string;
    readonly firstButton?: JSX.Element;
  }) => {
    const { client, catalogue } = usePage();
    const friendName = useFriendName();
    const caption = useCaption(() => props.dream);
    const feedback = createFeedback();
    const [isChoosing, setChoosing] = createSignal(false);
    const [sentTo, setSentTo] = createSignal<readonly string[]>([]);
    let figure!: HTMLElement;
    const date = (): string => catalogue.dates.date(noonOf(props.dream.day));

    /**
     * The friends to whom the dream can still be sent. Friends who appear in the dream come first.
     */
    const recipients = createMemo(() => {
      const isInDream = ({ id }: FriendView) => props.dream.companions.some((c) => c.id === id);
      return client.view.friends.all
        .filter(({ key, standing }) => standing !== "deleted" && !sentTo().includes(key))
        .toSorted((a, b) => Number(isInDream(b)) - Number(isInDream(a)));
    });
    const send = async (friend: FriendView): Promise<void> => {
      const sent = await feedback.sendCommand(
        "sendDream",
        [friend.key, caption(), unwrap(props.dream)],
        () => labels.sent(friendName(friend)),
      );
      if (sent !== undefined) setSentTo([...sentTo(), friend.key]);
    };
    const share = async (): Promise<void> => {
      const image = figure.querySelector("img");
      if (image === null) return;
      const font = getComputedStyle(figure).getPropertyValue("--story");
      const print = await drawPrint(image, { caption: caption(), note: `nara · ${date()}`, font });
      await shareImage(print, `nara-dream-${props.dream.place}.png`);
    };

    return (
      <div class="dream-print">
        <figure ref={figure}>
          <DreamImage picture={props.dream} />
          <figcaption>
            <p class="dream-caption">{caption()}</p>
            <p class="dream-note">{props.note ?? date()}</p>
            <LinkButton onClick={share}>{labels.share}</LinkButton>
          </figcaption>
        </figure>
        <div class="dream-buttons">
          {props.firstButton}
          <For each={isChoosing() ? recipients() : recipients().slice(0, 1)}>
            {(friend) => (
              <button type="button" onClick={() => void send(friend)}>
                {labels.sendTo(friendName(friend))}
              </button>
            )}
          </For>
          <Show when={!isChoosing() && recipients().length > 1}>
            <button type="button" onClick={() => setChoosing(true)}>
              {labels.otherFriends}
            </button>
          </Show>
        </div>
        <Feedback feedback={feedback} />
      </div>
    );
  };

  const TodaysDream = (props: { readonly dream: Dream; readonly isNewPlace: boolean }) => {
    const { client, now } = usePage();
    const feedback = createFeedback();
    const note = (): string =>
      [
        props.dream.isNap ? labels.napDream : labels.lastNight,
        ...(props.isNewPlace
          ? [
              labels.newPlace(
                client.view.dreams.placeCount,
                Math.max(client.view.dreams.placeCount, attainablePlaces(client).length),
              ),
            ]
          : []),
      ].join(" · ");
    const dismiss = async (): Promise<void> => {
      const dismissed = await feedback.request("dismissDream", []);
      // Move the focus to the page, because the focused button is about to be removed.
      if (dismissed.ok) document.querySelector("main")?.focus({ preventScroll: true });
    };
    return (
      <section class="todays-dream" aria-label={labels.title}>
        <DreamPrint
          dream={props.dream}
          note={note()}
          firstButton={
            <button type="button" class="primary" onClick={() => void dismiss()}>
              {props.dream.isNap ? labels.wakeUp : labels.greeting(new Date(now()).getHours())}
            </button>
          }
        />
        <Show when={props.dream.isNap}>
          <p class="dream-note">{labels.afterNap}</p>
        </Show>
        <Feedback feedback={feedback} />
      </section>
    );
  };

  const NapOffer = (props: { readonly onSleepChange: (isAsleep: boolean) => void }) => {
    const { client } = usePage();
    const feedback = createFeedback();
    let timer: number | undefined;
    onCleanup(() => {
      window.clearTimeout(timer);
      props.onSleepChange(false);
    });
    const nap = async (): Promise<void> => {
      if (feedback.busy()) return;
      props.onSleepChange(true);
      const slept = new Promise((resolve) => {
        timer = window.setTimeout(resolve, napDurationMs);
      });
      await feedback.waitFor(slept.then(() => client.request("takeNap", [])));
      props.onSleepChange(false);
    };
    return (
      <div class="notice nap-offer">
        <p role="status">{feedback.busy() ? labels.napping : labels.sleepy}</p>
        <button type="button" aria-disabled={feedback.busy()} onClick={() => void nap()}>
          {labels.takeNap}
        </button>
        <Feedback feedback={feedback} />
      </div>
    );
  };

  return { texts, DreamImage, DreamPrint, TodaysDream, NapOffer };
}

/**
 * Returns the picture as a data URL. Unlike inline SVG, an `<img>` adds one DOM node instead of
 * hundreds, and its ids cannot collide with those of other pictures.
 */
const imageUrl = (place: Place, picture: DreamPicture, withoutEyes: boolean): string =>
  `data:image/svg+xml,${encodeURIComponent(drawDream(place, picture, { idPrefix: "dream", withoutEyes }))}`;

interface PrintTexts {
  readonly caption: string;
  readonly note: string;
  /** A CSS `font-family` value. */
  readonly font: string;
}

/** The layout of the shared image, in pixels. */
const picture = { width: 1120, height: 840 };
const margin = 48;
const lineHeight = 68;

/** Draws a dream with its caption on white paper, for sharing as an image. */
async function drawPrint(
  image: HTMLImageElement,
  { caption, note, font }: PrintTexts,
): Promise<HTMLCanvasElement> {
  await image.decode();
  const canvas = document.createElement("canvas");
  const context = canvas.getContext("2d");
  if (context === null) return canvas;
  const captionFont = `italic 54px ${font}`;
  context.font = captionFont;
  const lines = wrapLines(context, caption, picture.width);
  const captionTop = picture.height + 1.5 * margin;
  const noteY = captionTop + (lines.length + 1) * lineHeight;

  // Resizing a canvas resets its context, so the font must be set again below.
  canvas.width = picture.width + 2 * margin;
  canvas.height = noteY + margin;
  context.fillStyle = "#fffdf8";
  context.fillRect(0, 0, canvas.width, canvas.height);
  context.font = captionFont;
  context.fillStyle = "#3a2a10";
  for (const [index, line] of lines.entries())
    context.fillText(line, margin, captionTop + (index + 1) * lineHeight);
  context.font = `36px ${font}`;
  context.fillStyle = "#7b6a4c";
  context.fillText(note, margin, noteY);

  context.beginPath();
  context.roundRect(margin, margin, picture.width, picture.height, 32);
  context.clip();
  context.drawImage(image, margin, margin, picture.width, picture.height);
  return canvas;
}
