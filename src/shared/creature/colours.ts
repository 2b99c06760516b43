/**
 * An avatar's colours from its aura and personality (docs/reference/protocol/ui-and-api.md §a Avatar). The hue
 * is that of the aura. Lightness and chroma stay in ranges in which the creature stands out by day and
 * by night, and is neither brown nor grey (docs/explanation/living-scene.md).
 */

import type { NaraLooks } from "../../nara/view/view.ts";
import { clamp } from "../clamp.ts";
import { hexToOklch, type Oklch, oklchToHex, toByte } from "../oklch.ts";
import { traitFraction } from "./trait-fraction.ts";

export interface AvatarColours {
  readonly dominant: Oklch;
  readonly shadow: Oklch;
  readonly highlight: Oklch;
}

const unknownAura: Oklch = { l: 0.67, c: 0.013, h: 65 };

/** An avatar is lighter than all backgrounds by night, and darker than all by day (theme/tokens.ts). */
const darkest = 0.6;
const lightest = 0.735;
const goldHue = 85;

export const avatarColours = ({
  aura,
  personality,
}: Pick<NaraLooks, "aura" | "personality">): AvatarColours => {
  const auraColour = hexToOklch(aura.primary);
  const base = auraColour ?? unknownAura;
  const h = (base.h - 10 + 24 * traitFraction(personality.agreeableness) + 360) % 360;
  // Orange and yellow turn brown if they are dark or dull, so they are lighter and stronger.
  const warmth = clamp(1.7 - Math.abs(h - goldHue) / 45, 0, 1);
  const baseLightness = clamp(
    base.l + 0.02 + 0.1 * traitFraction(personality.sociability),
    darkest,
    lightest,
  );
  const l = baseLightness + (lightest - baseLightness) * warmth;
  const c = auraColour ? clamp(base.c * 1.15, 0.11 + 0.05 * warmth, 0.24) : base.c;
  // The shadow of yellow is orange, and that of yellowish green is green.
  const shadowHue = h + (h < 105 ? -22 : 22) * warmth;
  return {
    dominant: { l, c, h },
    shadow: { l: l - 0.22 + 0.07 * warmth, c: c * 0.9, h: shadowHue },
    highlight: { l: l + 0.14, c: c * 0.8, h: h + 6 },
  };
};

/** `#rrggbbaa`. */
export const cssColour = (colour: Oklch, alpha: number): string =>
  oklchToHex(colour) + toByte(alpha);
