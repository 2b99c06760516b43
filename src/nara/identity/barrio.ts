/**
 * Computes the barrio (neighbourhood) of a nara from the grid cell that contains its network
 * coordinate. The cell size is the median round-trip time that the observer has seen, so each
 * observer has its own grid. A nara without a coordinate gets its barrio from its "vibe": a hash of
 * its name and the current month.
 *
 * "§6" refers to docs/reference/protocol/identity.md.
 */

import type { Barrio } from "../base/appearance.ts";
import { formatRfc3339 } from "../codec/go-time.ts";
import { float64, pointer, struct } from "../codec/go-types.ts";
import { hash64 } from "../codec/hash-id.ts";
import { utf8 } from "../codec/utf8.ts";
import { barrios, pick } from "./words.ts";

/**
 * A Vivaldi coordinate in ms (docs/reference/protocol/presence-and-life.md §6).
 *
 * @category View
 */
export interface Coordinate {
  readonly x: number;
  readonly y: number;
  readonly height: number;
  readonly error: number;
}

/**
 * The codec for coordinates, without validation. Check decoded values with `isPossibleCoordinate`.
 */
export const coordinatesOnWire = pointer(
  struct({ x: float64, y: float64, height: float64, error: float64 }),
);

/** Position of a cell, counted in cells from the origin. */
export interface Cell {
  readonly x: number;
  readonly y: number;
}

/** A calendar month in the observer's time zone. */
export interface Month {
  readonly year: number;
  /** 1–12. */
  readonly month: number;
}

/** The properties of a nara that determine its barrio. */
export interface LocatedNara {
  readonly name: string;
  readonly coordinate: Coordinate | undefined;
}

/** The grid of an observer. */
export interface BarrioGrid {
  /** The side length of a cell in milliseconds, from {@link gridSize}. */
  readonly gridMs: number;
  readonly month: Month;
}

/** The cell size when no round-trip time is known, and the bounds of the cell size (§6). */
const defaultGridMs = 50;
const smallestGridMs = 10;
const largestGridMs = 200;

/** Returns the cell size: the median of the positive round-trip times, clamped to the bounds. */
export function gridSize(rttsMs: readonly number[]): number {
  const sorted = rttsMs.filter((rtt) => rtt > 0).sort((a, b) => a - b);
  const upper = sorted[Math.floor(sorted.length / 2)];
  const lower = sorted[Math.ceil(sorted.length / 2) - 1];
  if (upper === undefined || lower === undefined) {
    return defaultGridMs;
  }
  return Math.min(largestGridMs, Math.max(smallestGridMs, (lower + upper) / 2));
}

export function barrioOf(nara: LocatedNara, grid: BarrioGrid): Barrio {
  return pick(barrios, cellIndex(nara.coordinate, grid.gridMs) ?? vibeIndex(nara, grid));
}

/**
 * Returns whether two naras are in the same barrio. If either coordinate is unknown, both naras are
 * placed by their vibes.
 */
export function areInSameBarrio(left: LocatedNara, right: LocatedNara, grid: BarrioGrid): boolean {
  const cell = cellIndex(left.coordinate, grid.gridMs);
  const otherCell = cellIndex(right.coordinate, grid.gridMs);
  if (cell === undefined || otherCell === undefined) {
    return vibeIndex(left, grid) === vibeIndex(right, grid);
  }
  return cell === otherCell;
}

/**
 * Returns the index of the barrio at a coordinate, or undefined if the coordinate is unknown or not
 * finite.
 */
export function cellIndex(coordinate: Coordinate | undefined, gridMs: number): number | undefined {
  const cell = cellOf(coordinate, gridMs);
  if (cell === undefined) {
    return undefined;
  }
  const bytes = new DataView(new ArrayBuffer(16));
  bytes.setBigInt64(0, toInt64(cell.x));
  bytes.setBigInt64(8, toInt64(cell.y));
  return barrioIndex(hash64(new Uint8Array(bytes.buffer)));
}

/**
 * Returns the cell that contains a coordinate, or undefined if the coordinate is unknown or not
 * finite.
 */
export const cellOf = (coordinate: Coordinate | undefined, gridMs: number): Cell | undefined =>
  coordinate === undefined || !isFiniteCoordinate(coordinate)
    ? undefined
    : { x: Math.floor(coordinate.x / gridMs), y: Math.floor(coordinate.y / gridMs) };

/**
 * Returns the calendar month of a time in the years 0–9999.
 *
 * @param nowNs Unix nanoseconds
 * @param offsetMinutes the observer's time zone, in minutes east of UTC
 */
export function monthAt(nowNs: bigint, offsetMinutes: number): Month {
  const [year, month] = (formatRfc3339(nowNs, offsetMinutes) ?? "").split("-", 2).map(Number);
  return { year: year ?? 0, month: month ?? 0 };
}

/** Returns the vibe of a name: a 64-bit hash that changes every month. */
export function vibeOf(name: string, { year, month }: Month): bigint {
  return hash64(utf8(name), utf8(codePoint(year)), utf8(codePoint(month)));
}

/** Returns the index of the barrio for a nara without a coordinate. */
function vibeIndex({ name }: LocatedNara, { month }: BarrioGrid): number {
  return barrioIndex(vibeOf(name, month));
}

const barrioIndex = (hash: bigint) => Number(hash % BigInt(barrios.length));

/** Returns whether all components of a coordinate are finite. */
export const isFiniteCoordinate = ({ x, y, height, error }: Coordinate) =>
  Number.isFinite(x) && Number.isFinite(y) && Number.isFinite(height) && Number.isFinite(error);

/**
 * Converts a float to int64 as Go does on amd64, where an out-of-range value becomes the minimum
 * int64.
 */
function toInt64(whole: number): bigint {
  return whole >= -(2 ** 63) && whole < 2 ** 63 ? BigInt(whole) : -(2n ** 63n);
}

/**
 * Returns the character with this code point, or U+FFFD if the code point is invalid (the function
 * cp in §6).
 */
function codePoint(code: number): string {
  const exists = code >= 0 && code <= 0x10ffff && (code < 0xd800 || code > 0xdfff);
  return exists ? String.fromCodePoint(code) : "\ufffd";
}

/**
 * Returns the predicted round-trip time between two coordinates, or undefined if either is unknown.
 */
export function distanceMs(
  left: Coordinate | undefined,
  right: Coordinate | undefined,
): number | undefined {
  if (left === undefined || right === undefined) return undefined;
  return Math.sqrt((left.x - right.x) ** 2 + (left.y - right.y) ** 2) + left.height + right.height;
}
