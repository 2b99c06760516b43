/** The supported languages, each with the texts of the nara and its host. */
import * as english from "../nara/base/english.ts";
import * as spanish from "./es/nara.ts";

export const textsByLanguage = { en: english, es: spanish } satisfies Readonly<
  Record<string, typeof english>
>;

export type Language = keyof typeof textsByLanguage;
