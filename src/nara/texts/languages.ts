/** The languages of the texts. */
import { spanish } from "./es/spanish.ts";
import { english, type Texts } from "./texts.ts";

export const textsByLanguage = { en: english, es: spanish } satisfies Readonly<
  Record<string, Texts>
>;

export type Language = keyof typeof textsByLanguage;
