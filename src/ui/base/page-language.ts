/** Chooses the language of a document, and stores the choice of the person. */

import { type Catalogue, languages, loadCatalogue } from "../../locales/catalogue.ts";
import { firstLanguageIn } from "../../locales/language-tags.ts";
import type { Language } from "../../locales/languages.ts";
import { createPageValues, type PageValues } from "./page-values.ts";

const storageKey = "language";

/** What the person has chosen, or else what the browser prefers. */
export const preferredLanguage = (page: Window): Language =>
  firstLanguageIn(languages, [
    createPageValues(page).read(storageKey) ?? "",
    ...page.navigator.languages,
  ]);

/** Loads the texts, and tells the browser the language and the direction of the document. */
export async function translateDocument(page: Window, language: Language): Promise<Catalogue> {
  const catalogue = await loadCatalogue(language);
  const root = page.document.documentElement;
  const { direction } = languages[catalogue.language];
  // The browser computes all styles anew even if it gets the same values.
  if (root.lang !== catalogue.language) root.lang = catalogue.language;
  if (root.dir !== direction) root.dir = direction;
  return catalogue;
}

/** It applies to pages that are loaded afterwards. @returns false if the browser forbids storage */
export const storeLanguage = (values: PageValues, language: Language): boolean =>
  values.write(storageKey, language);
