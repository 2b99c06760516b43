/**
 * SVG primitives for the pictures of dreams. A picture is 320 wide and 240 high, with (0, 0) at the
 * top left. Shapes are flat unless they are inside {@link outlined}: by convention the subject has
 * outlines, and the background has none.
 */
import {
  type CreatureLooks,
  drawCreature,
  measureCreature,
} from "../../../../shared/creature/drawing.ts";
import type { Mood } from "../../../../shared/creature/face.ts";
import { createAvatarRandom } from "../../../../shared/creature/silhouette.ts";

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

// What a place is drawn with, besides the kit: its creatures, and everything that needs an id.

export interface DreamCast {
  readonly dreamer: CreatureLooks;
  /** The first two are drawn. */
  readonly companions: readonly CreatureLooks[];
}

export interface DreamOptions {
  /** Begins all ids. It must be unique if a document has several pictures. */
  readonly idPrefix: string;
  readonly withoutEyes?: boolean;
}

/**
 * At size 1, a creature is 60 to 92 wide and 50 to 96 high. Scenery may hide its lowest 10 without
 * covering the face. What it holds starts behind its middle, and so fits every shape.
 */
export interface CreaturePose extends Placement {
  readonly mood: Mood;
  /** The point of the body that is at (x, y); `foot` by default. */
  readonly anchor?: "foot" | "middle" | "head";
  /** Drawn with the top of the head at (0, 0). It replaces the hat of a trend. */
  readonly hat?: Markup;
  /** Drawn behind the creature, with its anchor at (0, 0): a shadow, or something that it holds. */
  readonly behind?: Markup;
}

export interface DreamStage {
  readonly hasCompanion: boolean;
  dreamer(pose: CreaturePose): string;
  /** The companion that captions name. Undefined if there is none, so `??` can add a stand-in. */
  companion(pose: CreaturePose): string | undefined;
  /** The second companion, if there is one. */
  extra(pose: CreaturePose): string | undefined;
  /** Fills the picture with a vertical gradient. */
  backdrop(...colours: string[]): Markup;
  /** A light that fades towards its edge. */
  glow(colour: string, x: number, y: number, radius: number): Markup;
  /** Shows only what is inside the outline, which is a single shape. */
  clip(outline: string, ...parts: Markup[]): Markup;
}

/** Draws one place. */
export type DrawPlace = (stage: DreamStage) => Markup;

export function createStage(
  { dreamer, companions: [companion, extra] }: DreamCast,
  { idPrefix, withoutEyes = false }: DreamOptions,
): DreamStage {
  let idCount = 0;
  const nextId = (): string => `${idPrefix}-${idCount++}`;

  function drawPosed(looks: CreatureLooks, pose: CreaturePose): string {
    const { mood, anchor = "foot", hat, behind } = pose;
    const dressed = hat === undefined ? looks : { ...looks, trendEmoji: "" };
    const { body } = drawCreature(dressed, { mood, withoutEyes, idPrefix: nextId() });
    const { head, foot } = measureCreature(looks, mood);
    const anchorY = { foot, middle: (head + foot) / 2, head }[anchor];
    return at(pose, behind, at({ x: 0, y: -anchorY }, body, at({ x: 0, y: head }, hat)));
  }

  return {
    hasCompanion: companion !== undefined,
    dreamer: (pose) => drawPosed(dreamer, pose),
    companion: (pose) => companion && drawPosed(companion, pose),
    extra: (pose) => extra && drawPosed(extra, pose),
    backdrop(...colours) {
      const id = nextId();
      const stops = colours.map((colour, index) => stop(index / (colours.length - 1), colour, 1));
      return [
        element("linearGradient", { id, x2: 0, y2: 1 }, stops),
        box(`url(#${id})`, 0, 0, pictureWidth, pictureHeight),
      ];
    },
    glow(colour, x, y, radius) {
      const id = nextId();
      const stops = [stop(0, colour, 0.7), stop(0.5, colour, 0.25), stop(1, colour, 0)];
      return [element("radialGradient", { id }, stops), disc(`url(#${id})`, x, y, radius)];
    },
    clip(outline, ...parts) {
      const id = nextId();
      return [
        element("clipPath", { id }, outline),
        element("g", { "clip-path": `url(#${id})` }, parts),
      ];
    },
  };
}

const stop = (offset: number, colour: string, opacity: number): string =>
  element("stop", { offset, "stop-color": colour, "stop-opacity": opacity });
