/** The language of a host and its nara (docs/explanation/texts.md). */
import { type Language, textsByLanguage } from "../locales/languages.ts";
import type { CurrentTexts } from "../nara/base/texts.ts";

export interface HostLanguage {
  readonly texts: CurrentTexts;
  /** @returns whether the language has changed */
  chooseLanguage(language: Language): boolean;
}

/** @param logDetail gets the technical details of refusals, which a person does not see */
export function createHostLanguage(logDetail: (detail: string) => void): HostLanguage {
  let chosen: Language = "en";
  let texts = { ...textsByLanguage[chosen], logDetail };
  return {
    texts: () => texts,
    chooseLanguage(language) {
      const isChanged = language !== chosen;
      chosen = language;
      if (isChanged) texts = { ...textsByLanguage[chosen], logDetail };
      return isChanged;
    },
  };
}
