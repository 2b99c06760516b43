/**
 * What a frame and the page of the website around it tell each other: language, colour scheme, height and
 * news (docs/explanation/embedding.md).
 */
import type { Catalogue } from "../../locales/catalogue.ts";
import { embed as en } from "../../locales/en/embed.ts";
import { embed as es } from "../../locales/es/embed.ts";
import { firstLanguageIn } from "../../locales/language-tags.ts";
import type { Language } from "../../locales/languages.ts";

/** What the frame tells the host page. */
export interface FromFrame {
  /** The height that its content needs, CSS pixels; 0 if any height is enough. */
  readonly height: number;
  /** See `EmbedNews`; "" for none yet. */
  readonly news: string;
}

/** What the host page tells the frame. */
export interface ToFrame {
  readonly colorScheme: "light" | "dark";
  /** The nara shall wave. */
  readonly isWaving: boolean;
}

/** Follows the colour scheme of the host page. */
export const followHostPage = (wave: () => void): void =>
  addEventListener("message", ({ source, data }: MessageEvent<ToFrame | null>) => {
    if (source !== parent) return;
    document.documentElement.style.colorScheme = String(data?.colorScheme);
    if (data?.isWaving === true) wave();
  });

/** The host page shows the frame after the first message. */
export const tellHostPage = (news: string, height: number): void => {
  const message: FromFrame = { height, news };
  parent.postMessage(message, "*");
};

/** Scripts for other websites are one file each, so they cannot load a language later. */
export const embedTextsIn: Readonly<Record<Language, Catalogue["embed"]>> = { en, es };

/** @param tag the language of the host page. If it is "" or does not exist here, that of the browser applies */
export const languageForFrame = (page: Window, tag: string): Language =>
  firstLanguageIn(embedTextsIn, [tag, ...page.navigator.languages]);

export const languageOfFrame = (frame: Window): Language =>
  languageForFrame(frame, frame.location.hash.slice(1));

/**
 * Reports the height that a frame needs, in CSS pixels, whenever one of the parts changes its size. It only
 * shrinks when the width or the font size changes. Otherwise the website would move up and down with each new sentence.
 *
 * @param content the element that fills the frame
 */
export const observeLeastHeight = (
  content: HTMLElement,
  parts: Iterable<Element>,
  onHeight: (height: number) => void,
): ResizeObserver => {
  let height = 0;
  let measuredFor = "";
  const observer = new ResizeObserver(() => {
    const layout = `${innerWidth} ${getComputedStyle(content).fontSize}`;
    const before = layout === measuredFor ? height : 0;
    measuredFor = layout;
    // Measures without the height of the frame. Otherwise the result could never become smaller.
    content.style.height = "auto";
    height = Math.max(before, content.offsetHeight);
    content.style.height = "";
    onHeight(height);
  });
  for (const part of parts) observer.observe(part);
  return observer;
};
