/** How a single nara acts out its own part of a scene. The others are outside of its frame. */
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
