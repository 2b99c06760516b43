/**
 * What an embedded nara does and says in its own part of a scene. The others are outside its frame.
 *
 * Only that frame may import this file, because it contains the nara's texts in all languages.
 */

import { events, quips } from "../../locales/en/nara.ts";
import { events as spanishEvents, quips as spanishQuips } from "../../locales/es/nara.ts";
import type { Language } from "../../locales/languages.ts";
import type { Texts } from "../../nara/base/texts.ts";
import { withTarget } from "../../nara/events/quips.ts";
import type { LastAction } from "../../nara/view/view.ts";
import type { Temper } from "../../shared/creature/face.ts";
import { arc, bows, moveTo, wave, windUp } from "../features/scene/movements.ts";
import type { Stage } from "../features/scene/stage.ts";

export const ownPartLastsMs = 4000;

export const playOwnPart = (
  stage: Stage,
  body: HTMLElement,
  action: LastAction["action"],
  temper: Temper,
): void => {
  const home = stage.centreOf(body);
  stage.feel(body, action === "tease" ? "laughing" : "happy", { atMs: 300, lastsMs: 2600 });
  switch (action) {
    case "hey-there":
      stage.move(body, bows[temper], { atMs: 300, lastsMs: 1700 });
      return;
    case "tease":
      stage.move(body, windUp, { atMs: 300, lastsMs: 900 });
      stage.add("pebble", "", arc(home, { x: stage.width + 10, y: home.y }, stage.scaled(50)), {
        atMs: 900,
        lastsMs: 800,
        easing: "linear",
      });
      return;
    case "wave":
      stage.move(body, wave, { atMs: 0, lastsMs: 1900 });
      return;
    case "chau": {
      const away = moveTo({ x: stage.width - home.x + body.offsetWidth / 2, y: 0 });
      stage.move(body, wave, { atMs: 300, lastsMs: 1600 });
      // It must not be back before the scene ends. In a still picture, it has only begun to go.
      const steps = [{ translate: "0 0" }, { translate: "15% 0", offset: 0.5 }];
      stage.move(body, [...steps, { ...away, offset: 0.75 }, away], {
        atMs: 0,
        lastsMs: ownPartLastsMs + 500,
      });
    }
  }
};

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
