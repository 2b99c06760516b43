/**
 * SVG primitives for the pictures of dreams. A picture is 320 wide and 240 high, with (0, 0) at the
 * top left. Shapes are flat unless they are inside {@link outlined}: by convention the subject has
 * outlines, and the background has none.
 */
import { createAvatarRandom } from "../../../../shared/creature/seeds.ts";

/** SVG elements, from back to front. Lists may be nested, and `undefined` draws nothing. */
export type Markup = string | undefined | readonly Markup[];

export interface Placement {
  readonly x: number;
  readonly y: number;
  /** Scale factor, 1 by default. */
  readonly size?: number;
  /** Degrees, clockwise around (x, y). */
  readonly turn?: number;
  readonly mirrored?: boolean;
}

export const pictureWidth = 320;
export const pictureHeight = 240;

/** The colours that all places share. Each place adds those of its own landscape. */
export const ink = "#4a3568";
export const white = "#ffffff";
export const cream = "#fff6e0";
export const red = "#ff7373";
export const pink = "#ff9db5";
export const gold = "#ffd45e";
export const mint = "#8fe0d0";
export const blue = "#7cc4ee";
export const lilac = "#b9a0f0";
export const wood = "#c98f5e";

export const serialise = (markup: Markup): string =>
  typeof markup === "object" ? markup.map(serialise).join("") : (markup ?? "");

/** Attribute values are not escaped, so they must never come from outside. */
export function element(
  name: string,
  attributes: Readonly<Record<string, string | number | undefined>>,
  ...children: Markup[]
): string {
  const written = Object.entries(attributes)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => ` ${key}="${typeof value === "number" ? round(value) : value}"`);
  return `<${name}${written.join("")}>${serialise(children)}</${name}>`;
}

export const shape = (fill: string, d: string): string => element("path", { d, fill });

export const disc = (fill: string, cx: number, cy: number, r: number): string =>
  element("circle", { cx, cy, r, fill });

export const oval = (fill: string, cx: number, cy: number, rx: number, ry: number): string =>
  element("ellipse", { cx, cy, rx, ry, fill });

export const box = (
  fill: string,
  x: number,
  y: number,
  width: number,
  height: number,
  cornerRadius?: number,
): string => element("rect", { x, y, width, height, rx: cornerRadius, fill });

export const line = (stroke: string, width: number, d: string, dashes?: string): string =>
  element("path", { d, fill: "none", stroke, "stroke-width": width, "stroke-dasharray": dashes });

/** A thick line with an outline, such as a handle or a pipe. */
export const tube = (colour: string, width: number, d: string): Markup => [
  line(ink, width + 3, d),
  line(colour, width, d),
];

export const outlined = (...parts: Markup[]): string =>
  element("g", { stroke: ink, "stroke-width": 1.6 }, parts);

export const faded = (opacity: number, ...parts: Markup[]): string =>
  element("g", { opacity }, parts);

/** Moves parts that are drawn around (0, 0). */
export function at(placement: Placement, ...parts: Markup[]): string {
  const { x, y, size = 1, turn = 0, mirrored = false } = placement;
  const scale = `${round(mirrored ? -size : size)} ${round(size)}`;
  const transform = `translate(${round(x)} ${round(y)}) rotate(${round(turn)}) scale(${scale})`;
  return element("g", { transform }, parts);
}

/** The parts, and their mirror image across x = 0. */
export const symmetric = (...parts: Markup[]): Markup => [
  parts,
  at({ x: 0, y: 0, mirrored: true }, parts),
];

export const repeat = (count: number, draw: (index: number) => Markup): Markup =>
  Array.from({ length: count }, (_, index) => draw(index));

/** Copies of a part, turned evenly around (0, 0). */
export const radial = (count: number, part: Markup): Markup =>
  repeat(count, (index) => at({ x: 0, y: 0, turn: (360 * index) / count }, part));

/** The item at an index that wraps around. */
export const cycle = <Item>(items: readonly [Item, ...Item[]], index: number): Item =>
  items[index % items.length] ?? items[0];

/**
 * Spreads copies over a rectangle, one in each cell of a jittered grid, so that they neither line up
 * nor clump. Their sizes vary from 0.6 to 1.2, and they turn by up to 45°. Deterministic.
 */
export function scatter(
  [left, top, width, height]: readonly [number, number, number, number],
  [columns, rows]: readonly [number, number],
  draw: (index: number) => Markup,
): Markup {
  const random = createAvatarRandom(left + top + width * columns + height * rows);
  const jitter = (): number => 0.15 + 0.7 * random();
  return repeat(columns * rows, (index) => {
    const x = left + (((index % columns) + jitter()) * width) / columns;
    const y = top + ((Math.floor(index / columns) + jitter()) * height) / rows;
    return at({ x, y, size: 0.6 + 0.6 * random(), turn: 90 * random() - 45 }, draw(index));
  });
}

const round = (value: number): number => Math.round(value * 100) / 100;
