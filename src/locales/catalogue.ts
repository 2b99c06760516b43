/** The catalogue of all texts in one language, and how a page loads it (docs/explanation/texts.md). */
import { retryDownload } from "../shared/retry-download.ts";
import * as english from "./en/index.ts";
import type { Language } from "./languages.ts";

/** All texts, by topic. */
export type Catalogue = typeof english & {
  readonly language: Language;
  /** The page adds the residents' jokes, by topic, when it has loaded them (resident-lines.ts). */
  readonly jokes: { readonly about?: Readonly<Record<string, string>> | undefined };
};

interface LanguageEntry {
  /** In the language itself. */
  readonly name: string;
  readonly direction: "ltr" | "rtl";
  load(): Promise<typeof english>;
}

export const languages = {
  en: { name: "English", direction: "ltr", load: async () => english },
  es: { name: "Español", direction: "ltr", load: () => import("./es/index.ts") },
} satisfies Readonly<Record<Language, LanguageEntry>>;

/** The page waits for its texts, so it stops trying after this time. */
const patienceMs = 10_000;

/** English if the texts of the language cannot be loaded. */
export async function loadCatalogue(language: Language): Promise<Catalogue> {
  const { load }: LanguageEntry = languages[language];
  const texts = await retryDownload(load, AbortSignal.timeout(patienceMs));
  return texts === undefined ? { ...english, language: "en" } : { ...texts, language };
}
