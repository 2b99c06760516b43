/**
 * The communication between an embed's iframe and the host page (the website that embeds it). The
 * host page provides the language and the theme, and the iframe reports its height and a
 * status text (docs/explanation/embedding.md).
 */
import type { ViewTexts } from "../../locales/catalogue.ts";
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
  /** Defined if the iframe is bare, or has no room for its texts. */
  readonly card?: CardContent | undefined;
}

/** The texts of the card that the host page shows beside the iframe (card.ts). "" omits a part. */
export interface CardContent
  extends Readonly<Record<"name" | "state" | "clout" | "words" | "hello" | "visit", string>> {
  readonly language: Language;
  readonly colours: readonly (readonly [token: string, colour: string])[];
}

/** The computed values of the element's `--nara-*` properties, or "" for those that are not set. */
export type Theme = Readonly<Record<"background" | "color" | "accent" | "radius", string>>;

/** The message that the host page posts to the iframe. */
export interface ToFrame {
  readonly colorScheme: "light" | "dark";
  readonly theme: Theme;
  /** What the nara should do for this reader. */
  readonly action?: "wave" | "touch" | "hello" | undefined;
}

/** Returns black or white, whichever is legible on a colour. */
const inkOn = (colour: string): string => `lch(from ${colour} clamp(0,(50 - l)*999,100) 0 0/1)`;

/**
 * Returns the CSS declarations that override the aura's tokens (src/shared/tokens.ts). Any website
 * can post a theme, so only computed colours and a length are accepted.
 */
export function themeDeclarations(theme: Partial<Theme> | undefined): string {
  const [background, color, accent] = [theme?.background, theme?.color, theme?.accent].map(
    (value) => /^(rgba?|(ok)?l(ab|ch)|color)\([\w .,/%-]+\)$/.exec(`${value}`)?.[0],
  );
  // Dialogs and text must stay legible over a transparent background.
  const card = /^rgba.* 0\)|\/ 0\)/.test(`${background}`) ? undefined : background;
  const ink = color ?? (card && inkOn(card));
  return Object.entries({
    "hill-near": background,
    "surface card": card,
    "ink ink-soft": ink,
    edge: ink && `color-mix(in srgb,${ink} 30%,#0000)`,
    accent,
    "accent-text ring": accent ?? ink,
    "accent-ink": accent && inkOn(accent),
    "nara-radius": /^[\d.]+px$/.exec(`${theme?.radius}`)?.[0],
  })
    .flatMap(([names, value]) =>
      value ? names.split(" ").map((name) => `--${name}:${value}!important;`) : [],
    )
    .join("");
}

/**
 * Listens for messages from the host page: applies its colour scheme and its theme, and calls
 * `wave` on request. The root element has the class `themed` while the website sets the text colour
 * or the background.
 *
 * @param onMessage called after each message
 */
export function followHostPage(
  wave: () => void,
  onMessage?: (action: ToFrame["action"]) => void,
): void {
  const sheet = new CSSStyleSheet();
  document.adoptedStyleSheets = [...document.adoptedStyleSheets, sheet];
  addEventListener("message", ({ source, data }: MessageEvent<ToFrame | null>) => {
    if (source !== parent) return;
    const root = document.documentElement;
    const declarations = themeDeclarations(data?.theme);
    // Browsers paint an opaque canvas behind an iframe whose scheme differs from its element's.
    root.style.colorScheme = String(data?.colorScheme);
    root.classList.toggle("themed", /--(ink|hill-near):/.test(declarations));
    sheet.replaceSync(`:root{${declarations}}`);
    if (data?.action === "wave") wave();
    onMessage?.(data?.action);
  });
}

/**
 * Posts the status text and the height to the host page. The first message makes the host page
 * reveal the iframe.
 */
export const postToHostPage = (news: string, height: number, card?: CardContent): void => {
  const message: FromFrame = { height, news, card };
  parent.postMessage(message, "*");
};

/**
 * The texts of all languages. They are bundled, because each embed script is a single file that
 * cannot load a translation later.
 */
export const embedTextsIn: Readonly<Record<Language, ViewTexts["embed"]>> = { en, es };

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
