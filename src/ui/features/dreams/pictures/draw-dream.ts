/**
 * Draws the picture of a dream as a standalone SVG file. Pure. Like a creature, it has no text,
 * styles or filters, and no string that came from outside. Load this module on demand only.
 */
import type { Place } from "../../../../nara/services/dreams/places.ts";
import { element, pictureHeight, pictureWidth } from "./kit.ts";
import { createStage, type DreamCast, type DreamOptions } from "./stage.ts";

export function drawDream(_place: Place, cast: DreamCast, options: DreamOptions): string {
  const stage = createStage(cast, options);
  return element(
    "svg",
    {
      xmlns: "http://www.w3.org/2000/svg",
      viewBox: `0 0 ${pictureWidth} ${pictureHeight}`,
      width: pictureWidth,
      height: pictureHeight,
    },
    stage.backdrop("#1d1850", "#5b3f94"),
    stage.dreamer({ x: 130, y: 160, mood: "happy" }),
    stage.companion({ x: 220, y: 160, size: 0.7, mood: "startled" }),
  );
}
