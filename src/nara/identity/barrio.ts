/**
 * Barrio: the neighbourhood of a nara. It follows from the nara's coordinate on a grid. The side of
 * a cell is the usual round trip in the network. Without a coordinate it follows from a hash that
 * changes every month, the vibe (docs/reference/protocol/identity.md §6). Each nara computes its own grid.
 */
import { formatRfc3339 } from "../codec/go-time.ts";
import { hash64 } from "../codec/hash-id.ts";
import { utf8 } from "../codec/utf8.ts";
import type { Barrio } from "./looks.ts";
import { barrios, pick } from "./words.ts";

/** A Vivaldi coordinate in ms (docs/reference/protocol/presence-and-life.md §6). */
export interface Coordinate {
  readonly x: number;
  readonly y: number;
  readonly height: number;
  readonly error: number;
}

/** Position of a cell, counted in cells from the origin. */
export interface Cell {
  readonly x: number;
  readonly y: number;
}

/** A month in the calendar of the observer. */
export interface Month {
  readonly year: number;
  /** 1–12. */
  readonly month: number;
}

/** What determines a nara's barrio. */
export interface LocatedNara {
  readonly name: string;
  readonly coordinate: Coordinate | undefined;
}

/** The grid of an observer. */
export interface BarrioGrid {
  /** Side of a cell in ms, from `gridSize`. */
  readonly gridMs: number;
  readonly month: Month;
}

/** Side of a cell without any known round trip, and its limits (§6). */
const defaultGridMs = 50;
const smallestGridMs = 10;
const largestGridMs = 200;

/** The median of all positive round trips in the own ledger, within the limits. */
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

/** Index of the barrio at a coordinate; undefined if it is unknown or not finite. */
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

/** The cell that contains a coordinate; undefined if it is unknown or not finite. */
export const cellOf = (coordinate: Coordinate | undefined, gridMs: number): Cell | undefined =>
  coordinate === undefined || !isFinitePlace(coordinate)
    ? undefined
    : { x: Math.floor(coordinate.x / gridMs), y: Math.floor(coordinate.y / gridMs) };

/**
 * The month of a time between the years 0 and 9999.
 *
 * @param nowNs Unix nanoseconds
 * @param offsetMinutes time zone of the observer, in minutes east of UTC
 */
export function monthAt(nowNs: bigint, offsetMinutes: number): Month {
  const [year, month] = (formatRfc3339(nowNs, offsetMinutes) ?? "").split("-", 2).map(Number);
  return { year: year ?? 0, month: month ?? 0 };
}

/** The vibe of a name: a 64-bit hash that changes every month. */
export function vibeOf(name: string, { year, month }: Month): bigint {
  return hash64(utf8(name), utf8(codePoint(year)), utf8(codePoint(month)));
}

/** Index of the barrio of a nara without a coordinate. */
function vibeIndex({ name }: LocatedNara, { month }: BarrioGrid): number {
  return barrioIndex(vibeOf(name, month));
}

const barrioIndex = (hash: bigint) => Number(hash % BigInt(barrios.length));

/** Whether all numbers of a coordinate are finite. */
export const isFinitePlace = ({ x, y, height, error }: Coordinate) =>
  Number.isFinite(x) && Number.isFinite(y) && Number.isFinite(height) && Number.isFinite(error);

/**
 * Converts like the processors on which the reference runs: numbers that do not fit become the
 * lowest int64.
 */
function toInt64(whole: number): bigint {
  return whole >= -(2 ** 63) && whole < 2 ** 63 ? BigInt(whole) : -(2n ** 63n);
}

/** The character with this code point; U+FFFD if there is none (§6, cp). */
function codePoint(code: number): string {
  const exists = code >= 0 && code <= 0x10ffff && (code < 0xd800 || code > 0xdfff);
  return exists ? String.fromCodePoint(code) : "\ufffd";
}

/** The expected round trip between two coordinates, ms; undefined if one is not known. */
export function distanceMs(
  left: Coordinate | undefined,
  right: Coordinate | undefined,
): number | undefined {
  if (left === undefined || right === undefined) return undefined;
  return Math.sqrt((left.x - right.x) ** 2 + (left.y - right.y) ** 2) + left.height + right.height;
}
