/**
 * The language of a frame stands behind `#` in its address. Browsers do not send this part, so all languages
 * share one answer of the server, and one entry in caches.
 */

import type { Catalogue } from "../../locales/catalogue.ts";
import { embed as embedTexts } from "../../locales/en/embed.ts";
import { embed } from "../../locales/es/embed.ts";
import { firstLanguageIn } from "../../locales/language-tags.ts";
import type { Language } from "../../locales/languages.ts";

/** Scripts for other websites are one file each, so they cannot load a language later. */
export const embedTextsIn: Readonly<Record<Language, Catalogue["embed"]>> = {
  en: embedTexts,
  es: embed,
};

/** @param tag the language of the host page. If it is "" or does not exist here, that of the browser applies */
export const languageForFrame = (page: Window, tag: string): Language =>
  firstLanguageIn(embedTextsIn, [tag, ...page.navigator.languages]);

export const withLanguage = (address: string, language: Language): string =>
  `${address}#${language}`;

export const languageOfFrame = (frame: Window): Language =>
  languageForFrame(frame, frame.location.hash.slice(1));
