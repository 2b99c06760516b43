/**
 * Holds the current language of a host and its nara (docs/how-to/translating.md). The worker
 * bundles English, and of the other languages only the texts that it needs before its nara runs. It
 * downloads the rest, and uses English until they arrive.
 */
import type { AppTexts } from "../../app/base/app-ports.ts";
import * as english from "../../app/base/english.ts";
import * as spanish from "../../locales/es/host.ts";
import type { Language } from "../../locales/languages.ts";
import { createListeners } from "../../nara/base/listeners.ts";
import type { Cancel } from "../../nara/base/ports.ts";
import { watchDownload } from "../../shared/retry-download.ts";

export interface HostLanguage {
  texts(): AppTexts;
  chooseLanguage(language: Language): void;
  /** Adds a listener that is called once all texts are in a newly chosen language. */
  onTranslated(listener: () => void): Cancel;
}

interface Translation {
  readonly bundled: Pick<AppTexts, "host" | "identityErrors">;
  load(): Promise<AppTexts>;
}

export const translations: Readonly<Record<Language, Translation>> = {
  en: { bundled: english, load: async () => english },
  es: { bundled: spanish, load: () => import("../../locales/es/nara.ts") },
};

/** @param logDetail receives the technical details of errors, which are hidden from the user */
export function createHostLanguage(
  logDetail: (detail: string) => void,
  load = (language: Language): Promise<AppTexts> => translations[language].load(),
): HostLanguage {
  const listeners = createListeners<void>();
  let chosen: Language = "en";
  let texts: AppTexts = { ...english, logDetail };
  return {
    texts: () => texts,
    onTranslated: listeners.add,
    chooseLanguage(language) {
      if (language === chosen) return;
      chosen = language;
      texts = { ...english, ...translations[language].bundled, logDetail };
      void watchDownload(load(language)).then((loaded) => {
        if (language !== chosen) return;
        texts = { ...loaded, logDetail };
        listeners.notify();
      });
    },
  };
}
