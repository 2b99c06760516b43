/**
 * Defines and loads the catalogue: the user-facing texts in one language
 * (docs/how-to/translating.md).
 *
 * An entry is a string, or a function that builds one. A function with a `Part` type parameter
 * returns a list of strings and UI elements, so that each language decides where a link or a name
 * goes. English is part of the main bundle, and other languages are loaded on demand.
 */
import { tryDownload } from "../shared/retry-download.ts";
import * as english from "./en/index.ts";
import type { Language } from "./languages.ts";

/** The texts that Home needs, in one language, grouped by feature. */
export type Catalogue = typeof english & { readonly language: Language };

/** The texts that only the views beyond Home need. */
export type ViewTexts = typeof import("./en/views/index.ts");

interface LanguageEntry {
  /** The native name of the language, such as "Español". */
  readonly name: string;
  readonly direction: "ltr" | "rtl";
  load(): Promise<typeof english>;
  loadViewTexts(): Promise<ViewTexts>;
}

export const languages = {
  en: {
    name: "English",
    direction: "ltr",
    load: async () => english,
    loadViewTexts: () => import("./en/views/index.ts"),
  },
  es: {
    name: "Español",
    direction: "ltr",
    load: () => import("./es/index.ts"),
    loadViewTexts: () => import("./es/views/index.ts"),
  },
} satisfies Readonly<Record<Language, LanguageEntry>>;

/** Loads the catalogue of a language. Falls back to English if the download fails. */
export async function loadCatalogue(language: Language): Promise<Catalogue> {
  const { load }: LanguageEntry = languages[language];
  const texts = await tryDownload(load());
  return texts === undefined ? { ...english, language: "en" } : { ...texts, language };
}
