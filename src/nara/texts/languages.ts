/** The languages of the texts. All but English are loaded when somebody wants them. */
import { english, type Texts } from "./texts.ts";

export const loadTexts = {
  en: async () => english,
  es: async () => (await import("./es/spanish.ts")).spanish,
} satisfies Readonly<Record<string, () => Promise<Texts>>>;

export type Language = keyof typeof loadTexts;
