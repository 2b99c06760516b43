/** Chooses the language of a document, and stores the choice of the person. */
import type { Language } from "../../nara/texts/languages.ts";
import { firstKnownLanguage, languages, loadTranslation, type Translation } from "./languages.ts";

const storageKey = "nara-tab:language";

/** What the person has chosen, or else what the browser prefers. */
export const preferredLanguage = (page: Window): Language =>
  firstKnownLanguage([storedLanguage(page), ...page.navigator.languages]);

/** Loads the texts, and tells the browser the language and the direction of the document. */
export async function translateDocument(page: Window, language: Language): Promise<Translation> {
  const translation = await loadTranslation(language);
  const root = page.document.documentElement;
  const { direction } = languages[translation.language];
  // The browser computes all styles anew even if it gets the same values.
  if (root.lang !== translation.language) root.lang = translation.language;
  if (root.dir !== direction) root.dir = direction;
  return translation;
}

/** It applies to pages that are loaded afterwards. @returns false if the browser forbids storage */
export function storeLanguage(page: Window, language: Language): boolean {
  try {
    page.localStorage.setItem(storageKey, language);
    return true;
  } catch {
    return false;
  }
}

function storedLanguage(page: Window): string {
  try {
    return page.localStorage.getItem(storageKey) ?? "";
  } catch {
    return "";
  }
}
