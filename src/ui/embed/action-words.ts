/**
 * What an embedded nara says, in the words of the nara's own texts. It is a file of its own, because only the frame
 * of one nara may load them in all languages.
 */
import { withTarget } from "../../nara/events/quips.ts";
import { eventTexts } from "../../nara/texts/en/events.ts";
import { quips } from "../../nara/texts/en/quips.ts";
import { events as spanishEvents } from "../../nara/texts/es/events.ts";
import { quips as spanishQuips } from "../../nara/texts/es/quips.ts";
import type { Language } from "../../nara/texts/languages.ts";
import type { Texts } from "../../nara/texts/texts.ts";
import type { LastAction } from "../../nara/view/view.ts";

const textsIn: Readonly<Record<Language, Pick<Texts, "events" | "quips">>> = {
  en: { events: eventTexts, quips },
  es: { events: spanishEvents, quips: spanishQuips },
};

/** @param unnamedTarget stands for a teased nara whose name the server does not tell */
export function wordsOf(last: LastAction, language: Language, unnamedTarget: string): string {
  const texts = textsIn[language];
  if (last.action === "tease")
    return withTarget(texts.quips[last.reason][last.quipIndex], last.target || unnamedTarget);
  return last.action === "wave" ? "👋" : texts.events.said[last.action];
}
