/** The language of a host and its nara (docs/explanation/texts.md). */
import { type Language, textsByLanguage } from "../locales/languages.ts";
import type { CurrentTexts } from "../nara/base/texts.ts";

export interface HostLanguage {
  readonly texts: CurrentTexts;
  /** @returns whether the language has changed */
  chooseLanguage(language: Language): boolean;
}

export function createHostLanguage(): HostLanguage {
  let chosen: Language = "en";
  return {
    texts: () => textsByLanguage[chosen],
    chooseLanguage(language) {
      const isChanged = language !== chosen;
      chosen = language;
      return isChanged;
    },
  };
}
