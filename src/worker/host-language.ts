/** The language of a host and its nara (docs/explanation/texts.md). */
import { type Language, loadTexts } from "../nara/texts/languages.ts";
import { type CurrentTexts, english } from "../nara/texts/texts.ts";

export interface HostLanguage {
  readonly texts: CurrentTexts;
  /**
   * Calls `then` when the texts are in this language, or cannot be loaded. If they are in this language
   * already, it calls it immediately.
   */
  chooseLanguage(language: Language, then: (isChanged: boolean) => void): void;
}

export function createHostLanguage(): HostLanguage {
  let texts = english;
  let loaded: Language = "en";
  let wanted: Language = "en";
  return {
    texts: () => texts,
    async chooseLanguage(language, then) {
      wanted = language;
      if (language === loaded) return then(false);
      const next = await loadTexts[language]().catch(() => undefined);
      if (next === undefined || language !== wanted) return then(false);
      texts = next;
      loaded = language;
      then(true);
    },
  };
}
