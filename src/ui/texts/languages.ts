/** The languages of the page, and which one a person gets (docs/explanation/texts.md). */

import type { Language } from "../../nara/texts/languages.ts";
import { firstLanguageIn } from "./language-tags.ts";
import type { Topic } from "./topic.ts";

interface LanguageEntry {
  /** In the language itself. */
  readonly name: string;
  readonly direction: "ltr" | "rtl";
  load(): Promise<readonly Topic[]>;
}

export const languages = {
  // English texts are loaded together with the components that show them.
  en: { name: "English", direction: "ltr", load: async () => [] },
  es: {
    name: "Español",
    direction: "ltr",
    load: async () => (await import("./es/all.ts")).spanish,
  },
} satisfies Readonly<Record<Language, LanguageEntry>>;

export interface Translation {
  readonly language: Language;
  /** The same topic in this language. */
  of<Texts extends Topic>(english: Texts): Texts;
}

/** @param wishes language tags such as "es-AR", the most wanted first */
export const firstKnownLanguage = (wishes: readonly string[]): Language =>
  firstLanguageIn(languages, wishes);

export const translationOf = (language: Language, topics: readonly Topic[]): Translation => ({
  language,
  of: (english) => (topics.find(({ topic }) => topic === english.topic) as never) ?? english,
});

/** English if the texts of the language cannot be loaded. */
export const loadTranslation = (language: Language): Promise<Translation> =>
  languages[language].load().then(
    (topics) => translationOf(language, topics),
    () => translationOf("en", []),
  );
