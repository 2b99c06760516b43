/** Defines and loads the part of the catalogue (catalogue.ts) that a website village shows. */
import { tryDownload } from "../shared/retry-download.ts";
import type { Catalogue } from "./catalogue.ts";
import * as english from "./en/village.ts";
import type { Language } from "./languages.ts";

export type VillageCatalogue = typeof english & Pick<Catalogue, "language">;

const loaders: Readonly<Record<Language, () => Promise<typeof english>>> = {
  en: async () => english,
  es: () => import("./es/village.ts"),
};

/** Falls back to English if the download fails. */
export async function loadVillageCatalogue(language: Language): Promise<VillageCatalogue> {
  const texts = await tryDownload(loaders[language]());
  return texts === undefined ? { ...english, language: "en" } : { ...texts, language };
}
