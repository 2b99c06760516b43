/**
 * Draws the picture of a dream as a standalone SVG document. Drawing is pure, and the output
 * contains no text, styles, filters or untrusted strings.
 *
 * Import this module only lazily, because the pictures are large. To preview all of them, run `npm
 * run dev` and open `/dreams`.
 */
import type { Place } from "../../../../app/services/dreams/places.ts";
import { desertDoor, mountain, snailRace, tandem } from "./country-places.ts";
import { library, pancakeBed, snowGlobe, upsideDownHouse } from "./indoor-places.ts";
import {
  box,
  createStage,
  type DrawPlace,
  type DreamCast,
  type DreamOptions,
  element,
  pictureHeight,
  pictureWidth,
  white,
} from "./kit.ts";
import { lighthouse, moonFishing, mushroomForest, nightTrain } from "./night-places.ts";
import { cakeSummit, giantHands, giftBox, mothBall } from "./party-places.ts";
import { balloon, cloudBath, paperPlane, sockRain } from "./sky-places.ts";
import { frogPond, teaSea, underseaPost, whale } from "./water-places.ts";

const pictures: Readonly<Record<Place, DrawPlace>> = {
  "moon-fishing": moonFishing,
  "tea-sea": teaSea,
  "giant-hands": giantHands,
  "snail-race": snailRace,
  "pancake-bed": pancakeBed,
  "sock-rain": sockRain,
  tandem,
  library,
  "moth-ball": mothBall,
  balloon,
  "paper-plane": paperPlane,
  "night-train": nightTrain,
  mountain,
  lighthouse,
  "mushroom-forest": mushroomForest,
  "undersea-post": underseaPost,
  "cloud-bath": cloudBath,
  "snow-globe": snowGlobe,
  "gift-box": giftBox,
  "desert-door": desertDoor,
  "frog-pond": frogPond,
  "cake-summit": cakeSummit,
  whale,
  "upside-down-house": upsideDownHouse,
};

/** Returns the SVG source that shows the creatures of `cast` in `place`, the dream's setting. */
export function drawDream(place: Place, cast: DreamCast, options: DreamOptions): string {
  const stage = createStage(cast, options);
  return element(
    "svg",
    {
      xmlns: "http://www.w3.org/2000/svg",
      viewBox: `0 0 ${pictureWidth} ${pictureHeight}`,
      width: pictureWidth,
      height: pictureHeight,
      "stroke-linecap": "round",
      "stroke-linejoin": "round",
    },
    // Clip the scenery, which extends beyond the view box and would otherwise be visible in a
    // container with a different aspect ratio.
    stage.clip(box(white, 0, 0, pictureWidth, pictureHeight), pictures[place](stage)),
  );
}
