/**
 * Derives the page's colour tokens from a nara's aura, for light and dark mode. For every aura, all
 * text meets the WCAG AA contrast ratio of 4.5 : 1 (verified by tokens.test.ts).
 */

import type { Aura } from "../app/view/view.ts";
import { clamp } from "../nara/base/clamp.ts";
import { contrast, hexToOklch, type Oklch, oklchToHex } from "./oklch.ts";

export const tokenNames = [
  "surface",
  "card",
  "edge",
  "ink",
  "ink-soft",
  "accent",
  "accent-ink",
  "accent-text",
  "ring",
  "sky-top",
  "sky-low",
  "orb",
  "hill-far",
  "hill-mid",
  "hill-near",
  "wall",
  "roof",
  "lit",
  "unlit",
] as const;

export type TokenName = (typeof tokenNames)[number];
/** `#rrggbb` for each token. */
export type Tokens = Readonly<Record<TokenName, string>>;

export interface SchemeTokens {
  readonly light: Tokens;
  readonly dark: Tokens;
}

/** The aura that is used until the nara's own aura is known. */
export const defaultAura: Aura = { primary: "#E8935A", secondary: "#8E6BB5" };

const textContrast = 4.6;
const shapeContrast = 3.1;

export const tokensFromAura = (aura: Aura): SchemeTokens => {
  const primary = hexToOklch(aura.primary) ?? (hexToOklch(defaultAura.primary) as Oklch);
  const secondary = hexToOklch(aura.secondary) ?? primary;
  return { light: lightTokens(primary, secondary), dark: darkTokens(primary, secondary) };
};

const lightTokens = (primary: Oklch, secondary: Oklch): Tokens => {
  const tint = tintStrength(primary);
  const second = tintStrength(secondary);
  const surface = oklchToHex({ l: 0.968, c: 0.022 * tint, h: primary.h });
  const card = oklchToHex({ l: 0.99, c: 0.01 * tint, h: primary.h });
  const skyTop = oklchToHex({ l: 0.905, c: 0.07 * second, h: secondary.h });
  const skyLow = oklchToHex({ l: 0.965, c: 0.04 * tint, h: primary.h });
  const hillNear = surface;
  const lit = oklchToHex({ l: 0.93, c: 0.085, h: 88 });
  const unlit = oklchToHex({ l: 0.905, c: 0.016 * tint, h: primary.h });
  const backgrounds = [surface, card, skyTop, skyLow, lit, unlit];
  const accent = readableColour(
    { l: 0.6, c: Math.min(primary.c, 0.17), h: primary.h },
    [surface, card],
    -1,
  );
  return {
    surface,
    card,
    edge: oklchToHex({ l: 0.87, c: 0.035 * tint, h: primary.h }),
    ink: readableColour({ l: 0.28, c: 0.055 * tint, h: primary.h }, backgrounds, -1),
    "ink-soft": readableColour({ l: 0.48, c: 0.05 * tint, h: primary.h }, backgrounds, -1),
    accent,
    "accent-ink": oklchToHex({ l: 0.995, c: 0.004, h: primary.h }),
    "accent-text": readableColour(
      { l: 0.5, c: Math.min(primary.c, 0.16), h: primary.h },
      backgrounds,
      -1,
    ),
    ring: readableColour(
      { l: 0.5, c: 0.15 * second, h: secondary.h },
      backgrounds,
      -1,
      shapeContrast,
    ),
    "sky-top": skyTop,
    "sky-low": skyLow,
    orb: oklchToHex({ l: 0.955, c: 0.075, h: 85 }),
    "hill-far": oklchToHex({ l: 0.89, c: 0.052 * second, h: secondary.h }),
    "hill-mid": oklchToHex({ l: 0.9, c: 0.062 * tint, h: primary.h }),
    "hill-near": hillNear,
    wall: oklchToHex({ l: 0.975, c: 0.018, h: 80 }),
    roof: oklchToHex({ l: 0.66, c: clamp(secondary.c, 0.05, 0.12), h: secondary.h }),
    lit,
    unlit,
  };
};

const darkTokens = (primary: Oklch, secondary: Oklch): Tokens => {
  const tint = tintStrength(primary);
  const second = tintStrength(secondary);
  const hue = nightHue(primary);
  const secondHue = nightHue(secondary);
  const surface = oklchToHex({ l: 0.215, c: 0.026 * tint, h: hue });
  const card = oklchToHex({ l: 0.27, c: 0.03 * tint, h: hue });
  const skyTop = oklchToHex({ l: 0.185, c: 0.045 * second, h: secondHue });
  const skyLow = oklchToHex({ l: 0.31, c: 0.07 * tint, h: hue });
  const lit = oklchToHex({ l: 0.37, c: 0.075, h: hue });
  const unlit = oklchToHex({ l: 0.225, c: 0.02 * tint, h: hue });
  const backgrounds = [surface, card, skyTop, skyLow, unlit];
  return {
    surface,
    card,
    edge: oklchToHex({ l: 0.37, c: 0.045 * tint, h: hue }),
    ink: readableColour({ l: 0.945, c: 0.02 * tint, h: hue }, [...backgrounds, lit], 1),
    "ink-soft": readableColour({ l: 0.78, c: 0.035 * tint, h: hue }, backgrounds, 1),
    accent: readableColour(
      { l: 0.78, c: Math.min(primary.c, 0.15), h: primary.h },
      [surface, card],
      1,
    ),
    "accent-ink": oklchToHex({ l: 0.19, c: 0.03, h: primary.h }),
    "accent-text": readableColour(
      { l: 0.8, c: Math.min(primary.c, 0.14), h: primary.h },
      backgrounds,
      1,
    ),
    ring: readableColour(
      { l: 0.75, c: 0.14 * second, h: secondary.h },
      [...backgrounds, lit],
      1,
      shapeContrast,
    ),
    "sky-top": skyTop,
    "sky-low": skyLow,
    orb: oklchToHex({ l: 0.93, c: 0.04, h: 95 }),
    "hill-far": oklchToHex({ l: 0.345, c: 0.06 * second, h: secondHue }),
    "hill-mid": oklchToHex({ l: 0.28, c: 0.05 * tint, h: hue }),
    "hill-near": surface,
    wall: oklchToHex({ l: 0.42, c: 0.03 * tint, h: hue }),
    roof: oklchToHex({ l: 0.47, c: 0.075 * second, h: secondHue }),
    lit,
    unlit,
  };
};

const plumHue = 330;
/** The OKLCH hue of yellow-green, at which the warm hues (red, orange and yellow) end. */
const lastWarmHue = 135;

/**
 * Returns the hue for dark mode. Dark red, orange and yellow look brown, so warm hues are remapped:
 * red to plum, and yellow to dark blue.
 */
const nightHue = ({ h }: Oklch): number =>
  h < lastWarmHue ? plumHue - h / 2 : Math.min(h, plumHue);

/** Returns how strongly a colour tints the page, from 0 for grey up to 1.5. */
const tintStrength = (colour: Oklch): number => Math.min(1.5, colour.c / 0.1);

/**
 * Darkens (`direction` -1) or lightens (+1) a colour until it reaches the minimum contrast against
 * every background.
 */
const readableColour = (
  preferred: Oklch,
  backgrounds: readonly string[],
  direction: -1 | 1,
  minContrast = textContrast,
): string => {
  let l = preferred.l;
  let hex = oklchToHex(preferred);
  while (
    backgrounds.some((background) => contrast(hex, background) < minContrast) &&
    l > 0 &&
    l < 1
  ) {
    l = clamp(l + direction * 0.01, 0, 1);
    hex = oklchToHex({ ...preferred, l });
  }
  return hex;
};
