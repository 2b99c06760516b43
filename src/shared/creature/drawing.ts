/**
 * Renders the creature that represents a nara as SVG, for the page, embeds, preview cards and
 * icons. All functions are pure.
 *
 * Invariants:
 * - All creatures hover over the same baseline.
 * - The body stays inside {@link bodyBox}. Its fog, hat and prop may extend further.
 * - The markup uses no styles, filters or text, so all SVG renderers draw it identically.
 * - The markup contains no untrusted strings.
 *
 * Shape and hue match the reference, which deliberately draws no faces. A setting hides ours.
 */

import type { Aura, NaraAppearance, NeighbourView } from "../../app/view/view.ts";
import { type Appearance, unknownAppearance as blank } from "../../nara/base/appearance.ts";
import { clamp } from "../../nara/base/clamp.ts";
import { hexToOklch, type Oklch, oklchToHex, parseHex } from "../oklch.ts";
import { drawAccessory } from "./accessories.ts";
import { drawFace, expressionOf, type Mood } from "./face.ts";
import { drawProp } from "./props.ts";
import { type Silhouette, silhouetteOf } from "./silhouette.ts";

export type CreatureAppearance = Pick<NaraAppearance, "name" | keyof Appearance> &
  Partial<Pick<NeighbourView, "trendEmoji" | "character">>;

export interface DrawingOptions {
  /** Defaults to `awake`. */
  readonly mood?: Mood;
  /** Omits the face, which matches the faceless avatars of the reference implementation. */
  readonly withoutEyes?: boolean;
  /** The prefix of the gradient ids. It must be unique for each creature in a document. */
  readonly idPrefix?: string;
}

/**
 * SVG markup in two layers, so that the body can be animated while the fog and the shadow
 * (`ground`) stay in place.
 */
export interface CreatureLayers {
  readonly ground: string;
  readonly body: string;
}

export interface BodyExtent {
  readonly head: number;
  readonly foot: number;
}

/** The placeholder for an unknown nara. It is drawn as an egg. */
export const unknownAppearance: CreatureAppearance = { name: "", ...blank };

/** The `viewBox` of both layers. */
export const bodyBox = "-56 -56 112 112";
/** The y coordinate of the lowest point of an upright body. */
const footY = 43;

export function drawCreature(
  appearance: CreatureAppearance,
  options: DrawingOptions = {},
): CreatureLayers {
  const { mood = "awake", withoutEyes = false, idPrefix = "nara" } = options;
  if (isEgg(appearance)) return drawEgg(idPrefix);
  const silhouette = silhouetteFor(appearance);
  const colours = creatureColours(appearance);
  const expression = expressionOf(mood, appearance.personality);
  const { stretch = 1, tilt = 0, turn: [turnX, turnY] = [0, 0] } = expression;
  const { shape, halfWidth, top, bottom, hole, bias } = silhouette;

  const eyeX = shape === "ring" ? 10 : Math.round(halfWidth * 0.3 + bias);
  const eyeY = Math.round({ tall: -7, wide: 0, ring: 1, round: 0, cluster: 0 }[shape] + bias * 2);
  // A ring-shaped creature has its face on a small central disc, so move the face less.
  const turnScale = hole > 0 ? 0.5 : halfWidth / 42;
  const face = `<g transform="translate(${round2(turnX * turnScale)} ${round2(eyeY + turnY * turnScale)}) scale(1.12)">${drawFace(expression, eyeX, colours.ink)}</g>`;
  const accessory = `<g class="accessory" transform="translate(0 ${round2(-top)}) rotate(-7)">${drawAccessory(appearance.trendEmoji ?? "")}</g>`;
  // The prop stands on the right, so a character snores to the left.
  const { character } = appearance;
  const prop = character
    ? `<g transform="translate(${Math.max(35, halfWidth - 3)} ${footY + 8})">${drawProp(character)}</g>`
    : "";
  const { head, foot } = extentOf(silhouette, mood, stretch);
  const posture = `translate(0 ${foot}) scale(${round2(stretch ** -0.6)} ${stretch}) translate(0 ${round2(-bottom)}) rotate(${tilt})`;

  return {
    ground: drawGround(silhouette, colours, isLying(mood), idPrefix),
    body:
      `<g transform="${posture}" stroke-linecap="round" stroke-linejoin="round">` +
      `${drawSkin(silhouette, colours, idPrefix)}${withoutEyes ? "" : face}${accessory}</g>${prop}` +
      (mood === "asleep" ? drawSnore(halfWidth * (character ? -0.9 : 0.8), head, colours) : ""),
  };
}

/**
 * Returns the y coordinates of the top and the bottom of the body that {@link drawCreature} draws,
 * excluding any hat.
 */
export function measureCreature(appearance: CreatureAppearance, mood: Mood): BodyExtent {
  if (isEgg(appearance)) return { head: -38, foot: 47 };
  return extentOf(
    silhouetteFor(appearance),
    mood,
    expressionOf(mood, appearance.personality).stretch,
  );
}

/** Returns a complete, square SVG document, with enough margin for the fog and any hat. */
export function creatureSvg(
  appearance: CreatureAppearance,
  options?: DrawingOptions,
  pixels = 152,
): string {
  const { ground, body } = drawCreature(appearance, options);
  return `<svg xmlns="http://www.w3.org/2000/svg" viewBox="-76 -76 152 152" width="${pixels}" height="${pixels}">${ground}${body}</svg>`;
}

const isEgg = ({ aura }: CreatureAppearance): boolean => parseHex(aura.primary) === undefined;

const isLying = (mood: Mood): boolean => mood === "asleep" || mood === "stirring";

const silhouetteFor = ({ id, name }: CreatureAppearance): Silhouette =>
  silhouetteOf(id === "" ? name : id);

function extentOf({ top, bottom }: Silhouette, mood: Mood, stretch = 1): BodyExtent {
  // A sleeping creature lies on the ground instead of hovering.
  const foot = isLying(mood) ? footY + 5 : footY;
  return { head: foot - (top + bottom) * stretch, foot };
}

/** Draws the shadow, and two clouds of fog in the colours of the aura. */
function drawGround(
  { halfWidth, bottom }: Silhouette,
  { fog }: CreatureColours,
  isAsleep: boolean,
  idPrefix: string,
): string {
  const strength = isAsleep ? 0.5 : 0.85;
  const cloud = (name: keyof typeof fog, x: number, y: number): string => {
    const stops = [1, 0.95, 0.72, 0.36, 0.1, 0].map(
      (opacity, index) =>
        `<stop offset="${index / 5}" stop-color="${fog[name]}" stop-opacity="${round2(opacity * strength)}"/>`,
    );
    const id = `${idPrefix}-${name}`;
    return `<radialGradient id="${id}">${stops.join("")}</radialGradient><circle cx="${x}" cy="${round2(footY - bottom + y)}" r="58" fill="url(#${id})"/>`;
  };
  const spread = Math.round(halfWidth * 0.15 + 11);
  const shadow = drawShadow(halfWidth * (isAsleep ? 0.95 : 0.68));
  return cloud("primary", -spread, -9) + cloud("secondary", spread, 2) + shadow;
}

/** Draws the shaded body, lit from the upper left. */
function drawSkin(
  { path, halfWidth, top, hole }: Silhouette,
  { light, body, shade, outline, pale }: CreatureColours,
  idPrefix: string,
): string {
  const id = `${idPrefix}-skin`;
  const glint = `translate(${round2(halfWidth * -0.47)} ${round2(top * (hole > 0 ? -0.7 : -0.56))}) rotate(-34)`;
  return (
    `<radialGradient id="${id}" cx=".36" cy=".26" r=".85"><stop stop-color="${light}"/><stop offset=".55" stop-color="${body}"/><stop offset="1" stop-color="${shade}"/></radialGradient>` +
    `<path d="${path}" fill="url(#${id})" stroke="${outline}" stroke-width="1.3"/>` +
    (hole > 0 ? `<circle cy="3" r="${round2(hole)}" fill="${pale}" opacity=".88"/>` : "") +
    `<ellipse transform="${glint}" rx="6.5" ry="3.4" fill="#fff" opacity=".62"/>`
  );
}

/** Draws the egg that represents a nara whose aura is not known yet. */
const drawEgg = (idPrefix: string): CreatureLayers => ({
  ground: drawShadow(27),
  body:
    `<radialGradient id="${idPrefix}-shell" cx=".36" cy=".26" r=".85"><stop stop-color="#fffdf4"/><stop offset=".55" stop-color="#ffe9c4"/><stop offset="1" stop-color="#f7c594"/></radialGradient>` +
    `<g transform="rotate(6 0 47)" stroke-linejoin="round">` +
    `<path d="M0-38c19 0 33 28 33 52c0 21-14 33-33 33s-33-12-33-33c0-24 14-52 33-52z" fill="url(#${idPrefix}-shell)" stroke="#c98a54" stroke-width="1.3"/>` +
    `<ellipse transform="translate(-13 -19) rotate(-52)" rx="6.5" ry="3.2" fill="#fff"/>` +
    `<circle cx="13" cy="-18" r="4" fill="#c9a8f5"/><circle cx="-17" cy="30" r="4.6" fill="#8fd8c8"/><circle cx="16" cy="33" r="3.4" fill="#ff9db5"/><circle cx="1" cy="27" r="2" fill="#c9a8f5"/>` +
    // A crack in the shell, with two eyes behind it.
    `<path d="M-24 6l7-9l8 3l9-6l9 6l8-3l7 9l-7 9l-8-2l-9 5l-9-5l-8 2zM-24 6l-8-3M24 6l8 3" fill="#3a2a55" stroke="#c98a54" stroke-width="1.3"/>` +
    `<g class="gaze"><path d="M-13 6a4.4 5 0 1 0 0-.1zM4.2 6a4.4 5 0 1 0 0-.1z" fill="#fff"/><circle cx="-7.6" cy="6" r="2.4" fill="#3a2a55"/><circle cx="9.6" cy="6" r="2.4" fill="#3a2a55"/></g></g>`,
});

const drawShadow = (radius: number): string =>
  `<ellipse cy="${footY + 7}" rx="${round2(radius)}" ry="3.4" fill="#1c1430" opacity=".17"/>`;

const drawSnore = (x: number, y: number, { shade }: CreatureColours): string =>
  `<path transform="translate(${round2(x)} ${round2(y)})" d="M0 0h5l-5 6h5M9-14h8l-8 9h8" fill="none" stroke="${shade}" stroke-width="1.9" stroke-linecap="round" stroke-linejoin="round"/>`;

const round2 = (number: number): number => Math.round(number * 100) / 100;

/** The palette of a creature. Each colour is `#rrggbb`. */
export interface CreatureColours {
  readonly light: string;
  readonly body: string;
  readonly shade: string;
  readonly outline: string;
  /** The central disc of a ring-shaped creature. */
  readonly pale: string;
  /** The colour of the eyes. */
  readonly ink: string;
  readonly fog: Aura;
}

/** The fallback for an aura colour that is not a valid `#rrggbb`. */
const unknownAura: Oklch = { l: 0.6, c: 0.02, h: 290 };
const goldHue = 98;

/**
 * Derives a creature's palette from its aura. The hues follow the aura, as in the reference
 * implementation. Lightness and chroma are adjusted, so that no creature looks brown or grey, and
 * each contrasts with the light and the dark theme (verified by drawing.test.ts).
 */
export function creatureColours({
  aura,
  personality,
}: Pick<NaraAppearance, "aura" | "personality">): CreatureColours {
  const base = hexToOklch(aura.primary) ?? unknownAura;
  const h = base.h - 10 + 0.24 * clamp(personality.agreeableness, 0, 100);
  const warmth = warmthOf(h);
  const l = clamp(base.l + 0.22, 0.73, 0.77) * (1 - warmth) + 0.85 * warmth;
  const c = clamp(base.c * 1.1, 0.135 + 0.015 * warmth, 0.2);
  // A darker yellow would look brown, so shift its hue towards orange, or towards green for
  // yellow-green.
  const shadeHue = h + (h < 108 ? -24 : 20) * warmth;
  return {
    light: oklchToHex({ l: l + 0.11 - 0.02 * warmth, c: c * 0.62, h: h + 6 }),
    body: oklchToHex({ l, c, h }),
    shade: oklchToHex({ l: l - 0.1, c: c * 1.05, h: shadeHue }),
    outline: oklchToHex({ l: 0.54 + 0.07 * warmth, c: c * 1.05, h: shadeHue }),
    pale: oklchToHex({ l: 0.96, c: 0.035, h }),
    ink: oklchToHex({ l: 0.25, c: 0.06, h }),
    fog: { primary: fogOf(aura.primary), secondary: fogOf(aura.secondary) },
  };
}

/**
 * Returns how close a hue is to gold, from 0 to 1. Such hues look brown when dark or dull, so
 * callers lighten them.
 */
const warmthOf = (hue: number): number => clamp(1.5 - Math.abs(hue - goldHue) / 30, 0, 1);

/** Returns the colour in which the page displays one of the aura's colours. */
export function fogOf(auraColour: string): string {
  const { h } = hexToOklch(auraColour) ?? unknownAura;
  return oklchToHex({ l: 0.76 + 0.09 * warmthOf(h), c: 0.17, h });
}

/** The upper bound of each named hue range, in OKLCH degrees. */
const hueEnds = {
  rose: 18,
  coral: 42,
  orange: 70,
  gold: 100,
  lime: 134,
  green: 158,
  mint: 182,
  turquoise: 212,
  sky: 244,
  blue: 276,
  violet: 306,
  orchid: 334,
  pink: 360,
};

export type HueName = keyof typeof hueEnds;

/** Returns the name of an aura colour's hue, for use as a translation key. */
export function hueNameOf(auraColour: string): HueName {
  const { h } = hexToOklch(auraColour) ?? unknownAura;
  return (Object.keys(hueEnds) as HueName[]).find((name) => h < hueEnds[name]) ?? "pink";
}
