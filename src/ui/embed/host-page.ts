/**
 * The communication between an embed's iframe and the host page (the website that embeds it). The
 * host page provides the language and the colour scheme, and the iframe reports its height and a
 * status text (docs/explanation/embedding.md).
 */
import type { Catalogue } from "../../locales/catalogue.ts";
import { embed as en } from "../../locales/en/embed.ts";
import { embed as es } from "../../locales/es/embed.ts";
import { firstLanguageIn } from "../../locales/language-tags.ts";
import type { Language } from "../../locales/languages.ts";

/** The message that the iframe posts to the host page. */
export interface FromFrame {
  /** The minimum height of the content in CSS pixels, or 0 if any height suffices. */
  readonly height: number;
  /** The status text (`EmbedNews.text`), or "" if there is none yet. */
  readonly news: string;
}

/** The message that the host page posts to the iframe. */
export interface ToFrame {
  readonly colorScheme: "light" | "dark";
  /** True to make the nara wave. */
  readonly isWaving: boolean;
}

/**
 * Listens for messages from the host page: applies its colour scheme, and calls `wave` on request.
 */
export const followHostPage = (wave: () => void): void =>
  addEventListener("message", ({ source, data }: MessageEvent<ToFrame | null>) => {
    if (source !== parent) return;
    document.documentElement.style.colorScheme = String(data?.colorScheme);
    if (data?.isWaving === true) wave();
  });

/**
 * Posts the status text and the height to the host page. The first message makes the host page
 * reveal the iframe.
 */
export const postToHostPage = (news: string, height: number): void => {
  const message: FromFrame = { height, news };
  parent.postMessage(message, "*");
};

/**
 * The texts of all languages. They are bundled, because each embed script is a single file that
 * cannot load a translation later.
 */
export const embedTextsIn: Readonly<Record<Language, Catalogue["embed"]>> = { en, es };

/**
 * Selects the language for an iframe.
 * @param tag the language tag of the host page. If it is empty or unsupported, the browser's
 *   language is used
 */
export const languageForFrame = (page: Window, tag: string): Language =>
  firstLanguageIn(embedTextsIn, [tag, ...page.navigator.languages]);

export const languageOfFrame = (frame: Window): Language =>
  languageForFrame(frame, frame.location.hash.slice(1));

/**
 * Reports the minimum height of the iframe in CSS pixels whenever an element in `parts` is resized.
 * The reported height shrinks only when the width or the font size changes. Otherwise every change
 * of the iframe's text would shift the website's layout.
 *
 * @param content the element that fills the iframe
 */
export const observeMinHeight = (
  content: HTMLElement,
  parts: Iterable<Element>,
  onHeight: (height: number) => void,
): ResizeObserver => {
  let height = 0;
  let measuredFor: string | undefined;
  const observer = new ResizeObserver(() => {
    const layout = `${innerWidth} ${getComputedStyle(content).fontSize}`;
    const before = layout === measuredFor ? height : 0;
    measuredFor = layout;
    // Measure with automatic height. Otherwise the content would be as tall as the iframe, and the
    // result could never shrink.
    content.style.height = "auto";
    height = Math.max(before, content.offsetHeight);
    content.style.height = "";
    onHeight(height);
  });
  for (const part of parts) observer.observe(part);
  return observer;
};
