/** Compares barrios. Only the web API needs it, so it is loaded with the web API. */
import { type BarrioGrid, cellIndex, type LocatedNara, vibeIndex } from "./barrio.ts";

/**
 * Whether two naras are in the same barrio. If one coordinate is unknown, their vibes are compared.
 */
export function areInSameBarrio(left: LocatedNara, right: LocatedNara, grid: BarrioGrid): boolean {
  const cell = cellIndex(left.coordinate, grid.gridMs);
  const otherCell = cellIndex(right.coordinate, grid.gridMs);
  if (cell === undefined || otherCell === undefined) {
    return vibeIndex(left, grid) === vibeIndex(right, grid);
  }
  return cell === otherCell;
}
