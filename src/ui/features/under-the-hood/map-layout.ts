/**
 * The layout of the neighbour map. The user's nara is at the centre, and each neighbour's distance
 * from the centre reflects its round-trip time.
 */

import type { DistanceView } from "../../../app/view/view.ts";
import { clamp } from "../../../shared/clamp.ts";

/** A position on the square map, in percent of its side length. */
export interface MapPosition {
  readonly x: number;
  readonly y: number;
}

export const middle: MapPosition = { x: 50, y: 50 };

/** The round-trip times, in milliseconds, for which the map shows a reference circle. */
export const circlesMs = [1, 10, 100] as const;

/**
 * The radius for a round-trip time of 0. On a small server, all round-trip times are near 0, so
 * this circle must be large enough for eight naras and their names.
 */
const smallestRadius = 27;
const largestRadius = 45;
/** Round-trip times of this length or longer are drawn at the largest radius. */
const maxRttMs = 200;

/** Returns the distance from the centre for a round-trip time, on a logarithmic scale. */
export const radiusOf = (rttMs: number): number => {
  const share = Math.log(1 + rttMs) / Math.log(1 + maxRttMs);
  return smallestRadius + (largestRadius - smallestRadius) * clamp(share, 0, 1);
};

/**
 * Returns the position of each nara, by name. The naras are ordered around the centre by their
 * direction in network coordinates (Vivaldi positions, estimated from round-trip times). They are
 * spaced at equal angles so that they do not overlap.
 */
export const mapPositions = (naras: readonly DistanceView[]): ReadonlyMap<string, MapPosition> => {
  const around = [...naras].sort((a, b) => a.direction - b.direction || (a.name < b.name ? -1 : 1));
  return new Map(
    around.map(({ name, rttMs }, index) => {
      // Offset by half a step, which leaves the top of the map free for the labels of the reference
      // circles.
      const angle = (2 * Math.PI * (index + 0.5)) / around.length - Math.PI / 2;
      const radius = radiusOf(rttMs);
      return [
        name,
        { x: middle.x + radius * Math.cos(angle), y: middle.y + radius * Math.sin(angle) },
      ];
    }),
  );
};

export interface MapArrow extends MapPosition {
  /** The clockwise rotation in degrees, where 0 points to the right. */
  readonly degrees: number;
}

/** Within this distance from the centre, an arrow would be hidden behind the user's nara. */
const freeRadius = 12;

/**
 * Returns one arrow for each segment of a route. Each arrow lies on its segment and points to the
 * next position.
 */
export const arrowsAlong = (route: readonly MapPosition[]): readonly MapArrow[] =>
  route.flatMap((from, index) => {
    const to = route[index + 1];
    if (to === undefined || (to.x === from.x && to.y === from.y)) return [];
    const [dx, dy] = [to.x - from.x, to.y - from.y];
    const after = (share: number): MapPosition => ({
      x: from.x + dx * share,
      y: from.y + dy * share,
    });
    const { x, y } = after(0.55);
    const isCovered = Math.hypot(x - middle.x, y - middle.y) < freeRadius;
    return { ...after(isCovered ? 0.75 : 0.55), degrees: (Math.atan2(dy, dx) * 180) / Math.PI };
  });
