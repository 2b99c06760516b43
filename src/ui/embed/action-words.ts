/**
 * What an embedded nara says, in the words of the nara's own texts. It is a file of its own, because only the frame
 * of one nara may load them in all languages.
 */

import { events, quips } from "../../locales/en/nara.ts";
import { events as spanishEvents, quips as spanishQuips } from "../../locales/es/nara.ts";
import type { Language } from "../../locales/languages.ts";
import type { Texts } from "../../nara/base/texts.ts";
import { withTarget } from "../../nara/events/quips.ts";
import type { LastAction } from "../../nara/view/view.ts";

const textsIn: Readonly<Record<Language, Pick<Texts, "events" | "quips">>> = {
  en: { events, quips },
  es: { events: spanishEvents, quips: spanishQuips },
};

/** @param unnamedTarget stands for a teased nara whose name the server does not tell */
export function wordsOf(last: LastAction, language: Language, unnamedTarget: string): string {
  const texts = textsIn[language];
  if (last.action === "tease")
    return withTarget(texts.quips[last.reason][last.quipIndex], last.target || unnamedTarget);
  return last.action === "wave" ? "👋" : texts.events.said[last.action];
}
