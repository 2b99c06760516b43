/**
 * The colours of a creature. The hues are those of its aura, as in the reference. Lightness and chroma
 * are ours: no creature is brown or grey, and each stands out by day and by night (colours.test.ts).
 */
import type { Aura, NaraLooks } from "../../nara/view/view.ts";
import { clamp } from "../clamp.ts";
import { hexToOklch, type Oklch, oklchToHex } from "../oklch.ts";

/** Each is `#rrggbb`. */
export interface CreatureColours {
  readonly light: string;
  readonly body: string;
  readonly shade: string;
  readonly outline: string;
  /** The disc of a ring. */
  readonly pale: string;
  /** The eyes. */
  readonly ink: string;
  readonly fog: Aura;
}

/** For a colour that is no `#rrggbb`. */
const unknownAura: Oklch = { l: 0.6, c: 0.02, h: 290 };
const goldHue = 98;

export function creatureColours({
  aura,
  personality,
}: Pick<NaraLooks, "aura" | "personality">): CreatureColours {
  const base = hexToOklch(aura.primary) ?? unknownAura;
  const h = base.h - 10 + 0.24 * clamp(personality.agreeableness, 0, 100);
  const warmth = warmthOf(h);
  const l = clamp(base.l + 0.22, 0.73, 0.77) * (1 - warmth) + 0.85 * warmth;
  const c = clamp(base.c * 1.1, 0.135 + 0.015 * warmth, 0.2);
  // The shade of yellow is orange, and that of yellowish green is green.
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

/** From 0 to 1. Orange and yellow turn brown if they are dark or dull, so they must be lighter. */
const warmthOf = (hue: number): number => clamp(1.5 - Math.abs(hue - goldHue) / 30, 0, 1);

/** One colour of an aura, as the page shows it. */
export function fogOf(auraColour: string): string {
  const { h } = hexToOklch(auraColour) ?? unknownAura;
  return oklchToHex({ l: 0.76 + 0.09 * warmthOf(h), c: 0.17, h });
}

/** The hue, in degrees of OKLCH, at which each name ends. */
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

/** The key of the word for one colour of an aura. */
export function hueNameOf(auraColour: string): HueName {
  const { h } = hexToOklch(auraColour) ?? unknownAura;
  return (Object.keys(hueEnds) as HueName[]).find((name) => h < hueEnds[name]) ?? "pink";
}
