/** How far away the online neighbours are (`DistanceView`). */
import { type Coordinate, isFinitePlace } from "../identity/barrio.ts";
import { isOnline, type Neighbour } from "../neighbours/neighbour.ts";
import { distanceMs } from "../projections/proximity.ts";
import type { DistanceView } from "./view.ts";

/**
 * @param place the place of this nara on the map of round trips
 * @returns the nearest first. Neighbours at an unknown distance are left out
 */
export const distances = (
  place: Coordinate | undefined,
  neighbours: readonly Neighbour[],
): readonly DistanceView[] =>
  neighbours
    .filter(isOnline)
    .flatMap(({ name, status, roundTrip }): DistanceView[] => {
      const { coordinates: claimed } = status;
      const coordinates = claimed && isFinitePlace(claimed) ? claimed : undefined;
      const estimate = distanceMs(place, coordinates) ?? 0;
      const rttMs = roundTrip?.averageMs ?? estimate;
      if (rttMs <= 0) return [];
      const isKnown = place !== undefined && coordinates !== undefined;
      const direction = isKnown ? Math.atan2(coordinates.y - place.y, coordinates.x - place.x) : 0;
      return [{ name, rttMs, isEstimated: roundTrip === undefined, direction }];
    })
    .sort((one, other) => one.rttMs - other.rttMs);
