/**
 * The language of a frame stands behind `#` in its address. Browsers do not send this part, so all languages
 * share one answer of the server, and one entry in caches.
 */

import type { Language } from "../../nara/texts/languages.ts";
import { embedTexts } from "../texts/en/embed.ts";
import { embed } from "../texts/es/embed.ts";
import { firstLanguageIn } from "../texts/language-tags.ts";

/** Scripts for other websites are one file each, so they cannot load a language later. */
export const embedTextsIn: Readonly<Record<Language, typeof embedTexts>> = {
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
