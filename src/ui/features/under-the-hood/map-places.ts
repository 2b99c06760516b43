/** Where naras stand on the map: nearer neighbours are nearer to the middle, where my nara is. */

import type { DistanceView } from "../../../nara/view/view.ts";
import { clamp } from "../../../shared/clamp.ts";

/** In hundredths of the side of the map. */
export interface MapPlace {
  readonly x: number;
  readonly y: number;
}

export const middle: MapPlace = { x: 50, y: 50 };

/** Circles on the map, in ms. */
export const circlesMs = [1, 10, 100] as const;

/** On a small server, all naras are this near. Eight of them and their names must fit around the middle. */
const smallestRadius = 27;
const largestRadius = 45;
/** Round trips of this length are at the edge. */
const longestMs = 200;

/** The distance from the middle grows with the logarithm of the round trip. */
export const radiusOf = (rttMs: number): number => {
  const share = Math.log(1 + rttMs) / Math.log(1 + longestMs);
  return smallestRadius + (largestRadius - smallestRadius) * clamp(share, 0, 1);
};

/**
 * The naras go around the middle in the order of their real directions, but with equal angles between
 * them, so that they do not cover each other.
 */
export const mapPlaces = (naras: readonly DistanceView[]): ReadonlyMap<string, MapPlace> => {
  const around = [...naras].sort(
    (one, other) => one.direction - other.direction || (one.name < other.name ? -1 : 1),
  );
  return new Map(
    around.map(({ name, rttMs }, at) => {
      // Nobody stands above the middle, where the labels of the circles are.
      const angle = (2 * Math.PI * (at + 0.5)) / around.length - Math.PI / 2;
      const radius = radiusOf(rttMs);
      return [
        name,
        { x: middle.x + radius * Math.cos(angle), y: middle.y + radius * Math.sin(angle) },
      ];
    }),
  );
};

export interface MapArrow extends MapPlace {
  /** Clockwise; 0 points to the right. */
  readonly degrees: number;
}

/** Nearer to the middle, my nara would cover an arrow. */
const freeRadius = 12;

/** One arrow for each step of a way. It lies on the line, and points to the next place. */
export const arrowsAlong = (way: readonly MapPlace[]): readonly MapArrow[] =>
  way.flatMap((from, at) => {
    const to = way[at + 1];
    if (to === undefined || (to.x === from.x && to.y === from.y)) return [];
    const [dx, dy] = [to.x - from.x, to.y - from.y];
    const after = (share: number): MapPlace => ({ x: from.x + dx * share, y: from.y + dy * share });
    const { x, y } = after(0.55);
    const isCovered = Math.hypot(x - middle.x, y - middle.y) < freeRadius;
    return { ...after(isCovered ? 0.75 : 0.55), degrees: (Math.atan2(dy, dx) * 180) / Math.PI };
  });
