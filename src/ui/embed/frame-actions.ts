/**
 * The animation and the speech bubble for the last action of a nara that is embedded in another
 * website. In this file, the stage is the area in which animations are drawn.
 * Only the iframe's entry point (frame.ts) may import this module, because the module bundles the
 * quips in all languages.
 */

import type { LastAction } from "../../app/view/view.ts";
import * as english from "../../locales/en/quips.ts";
import * as spanish from "../../locales/es/quips.ts";
import type { Language } from "../../locales/languages.ts";
import { type ShownText, withName } from "../../locales/phrase.ts";
import { withTarget } from "../../nara/events/quips.ts";
import type { Temper } from "../../shared/creature/face.ts";
import { publicName } from "../../shared/display-name.ts";
import { arc, bows, moveTo, wave, windUp } from "../features/scene/movements.ts";
import type { Stage } from "../features/scene/stage.ts";

export const actionDurationMs = 4000;

export const playAction = (
  stage: Stage,
  body: HTMLElement,
  action: LastAction["action"],
  temper: Temper,
): void => {
  const home = stage.centreOf(body);
  stage.feel(body, action === "tease" ? "laughing" : "happy", { atMs: 300, durationMs: 2600 });
  switch (action) {
    case "hey-there":
      stage.move(body, bows[temper], { atMs: 300, durationMs: 1700 });
      return;
    case "tease":
      stage.move(body, windUp, { atMs: 300, durationMs: 900 });
      stage.add("pebble", arc(home, { x: stage.width + 10, y: home.y }, stage.scaled(50)), {
        atMs: 900,
        durationMs: 800,
        easing: "linear",
      });
      return;
    case "wave":
      stage.move(body, wave, { atMs: 0, durationMs: 1900 });
      return;
    case "chau": {
      const away = moveTo({ x: stage.width - home.x + body.offsetWidth / 2, y: 0 });
      stage.move(body, wave, { atMs: 300, durationMs: 1600 });
      // The stage is cleared after `actionDurationMs`. The animation lasts longer, so that the nara
      // does not reappear first. With reduced motion, the stage shows only one frame, in which the
      // nara must still be visible, so the first half of the animation is slow.
      const steps = [{ translate: "0 0" }, { translate: "15% 0", offset: 0.5 }];
      stage.move(body, [...steps, { ...away, offset: 0.75 }, away], {
        atMs: 0,
        durationMs: actionDurationMs + 500,
      });
    }
  }
};

const textsIn: Readonly<Record<Language, typeof english>> = { en: english, es: spanish };

/**
 * Returns the text of the speech bubble for an action.
 * @param unnamedTarget replaces the name of a teased nara if the server withholds that name
 */
export function wordsOf(last: LastAction, language: Language, unnamedTarget: string): ShownText {
  const texts = textsIn[language];
  if (last.action === "wave") return "👋";
  if (last.action !== "tease") return texts.said[last.action];
  const quip = texts.quips[last.reason][last.quipIndex] ?? "";
  const target = publicName({ name: last.target, character: last.targetCharacter });
  if (target === "") return withTarget(quip, unnamedTarget);
  return withName(quip, target);
}
