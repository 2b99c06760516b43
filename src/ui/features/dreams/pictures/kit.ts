/**
 * SVG primitives and shared scenery for the pictures of dreams. A picture is 320 by 240 units, with
 * (0, 0) at the top left. A "creature" is the drawing of a nara. Shapes have no outline unless they
 * are wrapped in {@link outlined}. By convention, the foreground has outlines and the background
 * has none.
 */
import {
  type CreatureAppearance,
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
  /** The clockwise rotation around (x, y), in degrees. */
  readonly turn?: number;
  readonly mirrored?: boolean;
}

export const pictureWidth = 320;
export const pictureHeight = 240;

/** The palette that all pictures share. Each picture adds its own colours for its landscape. */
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

const serialise = (markup: Markup): string =>
  typeof markup === "object" ? markup.map(serialise).join("") : (markup ?? "");

/** Serialises an SVG element. Attribute values are not escaped, so never pass untrusted input. */
export function element(
  name: string,
  attributes: Readonly<Record<string, string | number | undefined>>,
  ...children: Markup[]
): string {
  const serialised = Object.entries(attributes)
    .filter(([, value]) => value !== undefined)
    .map(([key, value]) => ` ${key}="${typeof value === "number" ? round(value) : value}"`);
  return `<${name}${serialised.join("")}>${serialise(children)}</${name}>`;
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

/** Draws a thick line with an outline, such as a handle or a pipe. */
export const tube = (colour: string, width: number, d: string): Markup => [
  line(ink, width + 3, d),
  line(colour, width, d),
];

export const outlined = (...parts: Markup[]): string =>
  element("g", { stroke: ink, "stroke-width": 1.6 }, parts);

export const faded = (opacity: number, ...parts: Markup[]): string =>
  element("g", { opacity }, parts);

/** Positions, rotates and scales parts that are drawn around (0, 0). */
export function at(placement: Placement, ...parts: Markup[]): string {
  const { x, y, size = 1, turn = 0, mirrored = false } = placement;
  const scale = `${round(mirrored ? -size : size)} ${round(size)}`;
  const transform = `translate(${round(x)} ${round(y)}) rotate(${round(turn)}) scale(${scale})`;
  return element("g", { transform }, parts);
}

/** Draws the parts and their mirror image across x = 0. */
export const symmetric = (...parts: Markup[]): Markup => [
  parts,
  at({ x: 0, y: 0, mirrored: true }, parts),
];

export const repeat = (count: number, draw: (index: number) => Markup): Markup =>
  Array.from({ length: count }, (_, index) => draw(index));

/** Draws `count` copies of a part, rotated evenly around (0, 0). */
export const radial = (count: number, part: Markup): Markup =>
  repeat(count, (index) => at({ x: 0, y: 0, turn: (360 * index) / count }, part));

/** Returns the item at `index` modulo the length of the list. */
export const cycle = <Item>(items: readonly [Item, ...Item[]], index: number): Item =>
  items[index % items.length] ?? items[0];

/**
 * Distributes copies over a rectangle, one in each cell of a jittered grid, so that they neither
 * line up nor cluster. Each copy is scaled by 0.6 to 1.2 and rotated by up to 45°. The result is
 * deterministic, because the arguments seed the random generator.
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

/** The creatures in a dream: the nara that dreams, and the other naras that appear with it. */
export interface DreamCast {
  readonly dreamer: CreatureAppearance;
  /** Only the first two companions are drawn. */
  readonly companions: readonly CreatureAppearance[];
}

export interface DreamOptions {
  /**
   * The prefix of all element ids. Pictures that are inlined in the same document need different
   * prefixes.
   */
  readonly idPrefix: string;
  readonly withoutEyes?: boolean;
}

/**
 * How a creature is placed in a picture. At size 1, a creature is 60 to 92 units wide and 50 to 96
 * high. Scenery may cover its lowest 10 units without hiding the face.
 */
export interface CreaturePose extends Placement {
  readonly mood: Mood;
  /** The point of the body that is at (x, y); `foot` by default. */
  readonly anchor?: "foot" | "middle" | "head";
  /**
   * A hat, drawn with the top of the head at (0, 0). It replaces any accessory that the creature
   * normally wears.
   */
  readonly hat?: Markup;
  /**
   * Drawn behind the creature, with the creature's anchor at (0, 0). Use it for a shadow or a held
   * object.
   */
  readonly behind?: Markup;
}

/**
 * The drawing context of a picture. It draws the creatures, and all elements that need a unique id
 * (gradients and clip paths).
 */
export interface DreamStage {
  readonly hasCompanion: boolean;
  dreamer(pose: CreaturePose): string;
  /**
   * Draws the first companion, whom the caption may name. Returns undefined if there is none, so
   * that callers can draw a substitute with `??`.
   */
  companion(pose: CreaturePose): string | undefined;
  /** Draws the second companion. Returns undefined if there is none. */
  extra(pose: CreaturePose): string | undefined;
  /** Fills the picture with a vertical gradient. */
  backdrop(...colours: string[]): Markup;
  /** Draws a radial light that fades towards its edge. */
  glow(colour: string, x: number, y: number, radius: number): Markup;
  /** Clips the parts to `outline`, which must be a single shape. */
  clip(outline: string, ...parts: Markup[]): Markup;
}

/** Draws the picture of one place (the setting of a dream). */
export type DrawPlace = (stage: DreamStage) => Markup;

export function createStage(
  { dreamer, companions: [companion, extra] }: DreamCast,
  { idPrefix, withoutEyes = false }: DreamOptions,
): DreamStage {
  let idCount = 0;
  const nextId = (): string => `${idPrefix}-${idCount++}`;

  function drawPosed(appearance: CreatureAppearance, pose: CreaturePose): string {
    const { mood, anchor = "foot", hat, behind } = pose;
    const dressed = hat === undefined ? appearance : { ...appearance, trendEmoji: "" };
    const { body } = drawCreature(dressed, { mood, withoutEyes, idPrefix: nextId() });
    const { head, foot } = measureCreature(appearance, mood);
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

// Scenery that appears in several pictures. A function without coordinate parameters draws around
// the origin.

export const starlight = "#fff3c4";

export const sparkle = (colour: string): Markup =>
  shape(colour, "M0-5q1 4 5 5q-4 1-5 5q-1-4-5-5q4-1 5-5z");

/** Draws stars from the top of the picture down to `bottom`. */
export const starfield = (bottom: number): Markup => [
  faded(
    0.7,
    scatter([0, 0, pictureWidth, bottom], [9, Math.round(bottom / 36)], () =>
      disc(white, 0, 0, 0.9),
    ),
  ),
  scatter([0, 0, pictureWidth, bottom], [5, Math.round(bottom / 64)], () => sparkle(starlight)),
];

export const cloud = (colour: string): Markup =>
  shape(colour, "M-30 12a12 12 0 0 1-1-24a19 19 0 0 1 35-7a14 14 0 0 1 24 9a11 11 0 0 1 3 22z");

/** Draws clouds across the full width, from about `y` to the bottom. */
export const cloudBank = (colour: string, y: number, shift = 0): Markup => [
  repeat(9, (index) =>
    disc(
      colour,
      index * 44 - shift,
      y + cycle([22, 34, 26, 40, 30], index),
      cycle([32, 27, 34], index),
    ),
  ),
  box(colour, 0, y + 34, pictureWidth, pictureHeight),
];

/** Draws water across the full width, from `y` to the bottom. */
export const waves = (colour: string, y: number, shift = 0, height = 11): Markup =>
  shape(colour, `M${-shift} ${y}q20 ${-height} 40 0${"t40 0".repeat(9)}V240H${-shift}z`);

/**
 * Draws hills across the full width, from about `y` to the bottom. With a negative `rise`, the left
 * side is a valley.
 */
export const hills = (colour: string, y: number, rise: number): Markup =>
  shape(colour, `M0 ${y}q80 ${-rise} 165 0t155 ${-rise / 3}V240H0z`);

export const shadow = (x: number, y: number, radius: number): Markup =>
  faded(0.16, oval("#1c1430", x, y, radius, 2 + radius / 14));

/** The shadow of a creature that stands on the ground. Pass it as {@link CreaturePose.behind}. */
export const creatureShadow = shadow(0, 0, 32);

/** Draws eyes and cheeks for an animal or an object, in the style of the creatures. */
export const face = (eyes: "open" | "closed" | "smiling", spacing: number): Markup =>
  symmetric(
    at(
      { x: spacing, y: 0 },
      oval(pink, 4, 6, 3.8, 2.3),
      {
        open: [oval(ink, 0, 0, 2.3, 2.9), disc(white, 0, -1.1, 0.8)],
        closed: line(ink, 1.7, "M-3.6 0q3.6 4 7.2 0"),
        smiling: line(ink, 1.7, "M-3.6 1.5q3.6-5.5 7.2 0"),
      }[eyes],
    ),
  );

/** Draws a fish that faces left. */
export const fish = (colour: string): Markup => [
  outlined(shape(colour, "M-12 0q10-12 22-1l8-6v14l-8-6q-12 11-22-1z")),
  disc(ink, -5, -1, 1.3),
];

/** Draws a sitting bird that faces left, with its feet at (0, 0). */
export const bird = (colour: string, isAsleep = false): Markup => [
  outlined(
    line(ink, 1.2, "M-2-4v4M2-4v4"),
    shape(gold, "M-7-15l-6 2.5l6 2z"),
    shape(colour, "M-8-12a6.5 6.5 0 0 1 13-1q3 2 8-2q0 12-12 12q-9 0-9-9z"),
  ),
  line(ink, 1.1, "M0-10q2 4 6 1"),
  isAsleep ? line(ink, 1, "M-5-13q1.7 2 3.4 0") : disc(ink, -3.5, -13, 1.1),
];

export const distantBird = (colour: string): Markup => line(colour, 1.5, "M-7-1q4-4 7 2q3-6 7-2");

export const flower = (colour: string): Markup => [
  radial(5, disc(colour, 0, -3, 2.2)),
  disc(gold, 0, 0, 1.8),
];

export const grass = (colour: string): Markup => line(colour, 1.6, "M-3 0l-2-5M0 0v-7M3 0l2-5");

/** Draws a pine with its base at (0, 0). */
export const pine = (colour: string): Markup =>
  shape(colour, "M0-40l10 15h-5l10 13h-6l10 12H-19l10-12h-6l10-13h-5z");

/** Draws a tree with its base at (0, 0). */
export const tree = (leaves: string, trunk: string): Markup => [
  disc(leaves, 0, -34, 15),
  symmetric(disc(leaves, 10, -23, 11)),
  line(trunk, 3, "M0 0v-28M0-15l7-7"),
];

/** Draws a cottage with its base at (0, 0). */
export const cottage = (wall: string, roof: string, light: string): Markup => [
  box(roof, 5, -33, 5, 12),
  box(wall, -13, -20, 26, 22),
  shape(roof, "M-17-18L0-34l17 16z"),
  symmetric(box(light, 2.5, -13, 6, 7, 1)),
];

/** Draws a tent with its base at (0, 0). */
export const tent = (colour: string): Markup =>
  outlined(shape(colour, "M-20 0L0-29L20 0z"), shape(ink, "M-5 0l5-14L5 0z"));

export const star = (colour: string): Markup =>
  outlined(shape(colour, "M0-10l3.2 6l6.6 1l-4.7 4.8l1.1 6.7L0 5.5l-6.2 3l1.1-6.7L-9.8-3l6.6-1z"));

export const musicNote = (colour: string): Markup => [
  oval(colour, -2.6, 0, 3.4, 2.6),
  line(colour, 1.6, "M0 0v-12q1 4 5 4"),
];

export const snore = (colour: string): Markup => line(colour, 1.8, "M0 0h5l-5 6h5M9-13h8l-8 9h8");

/** Draws a bow tie or a gift ribbon, with its knot at (0, 0). */
export const bow = (colour: string): Markup =>
  outlined(symmetric(shape(colour, "M0 0C8-20 24-16 20-3Q17 4 0 0z")), disc(colour, 0, -1, 4.5));

export const nightcap = (colour: string): Markup =>
  outlined(
    shape(colour, "M-19 7Q-14-24 12-20q16 3 20 20q-8-8-16-6l3 13z"),
    shape(white, "M-21 5q21-8 42 0l1 7q-22-8-44 0z"),
    disc(white, 32, 3, 5),
  );

export const sailorHat: Markup = outlined(
  shape(white, "M-14 0L0-19L14 0z"),
  shape(white, "M-23-3h46l-7 10h-32z"),
);
