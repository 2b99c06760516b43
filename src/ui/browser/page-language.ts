/** Selects the page's language, without loading its catalogue. */
import * as en from "../../locales/en/startup.ts";
import * as es from "../../locales/es/startup.ts";
import { firstLanguageIn } from "../../locales/language-tags.ts";
import type { Language } from "../../locales/languages.ts";
import { createPageStorage, type PageStorage } from "./page-storage.ts";

export const startupTexts: Readonly<Record<Language, typeof en>> = { en, es };

/** The local storage key of the language that the user has chosen. */
const languageKey = "language";

/**
 * Returns the language that the user has chosen, or else the first supported language that the
 * browser prefers.
 */
export const preferredLanguage = (page: Window): Language =>
  firstLanguageIn(startupTexts, [
    createPageStorage(page).read(languageKey) ?? "",
    ...page.navigator.languages,
  ]);

/** Stores the language for subsequent page loads. Returns false if storage is denied or full. */
export const storeLanguage = (pageStorage: PageStorage, language: Language): boolean =>
  pageStorage.write(languageKey, language);
