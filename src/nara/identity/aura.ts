/**
 * Computes the aura: the two colours of a nara. They are derived from its soul, name, personality
 * and uptime, and are slightly tinted by a simulated light source, the "lamp"
 * (docs/reference/protocol/identity.md §5).
 */

import type { Appearance, Aura, Personality } from "../base/appearance.ts";
import { clamp } from "../base/clamp.ts";
import { utf8 } from "../codec/utf8.ts";

export interface AuraSource {
  readonly soulText: string;
  readonly name: string;
  readonly personality: Personality;
  /**
   * Seconds from the nara's last restart until it was last seen. As in Go, a negative value wraps
   * around to an unsigned 64-bit integer.
   */
  readonly uptimeS: number;
}

type Palette = "neon" | "noir" | "cool" | "warm" | "plain";

/**
 * Personality traits scaled to [0, 1]. `age` is the uptime on a logarithmic scale, also in [0, 1].
 */
interface AuraTraits {
  readonly agreeable: number;
  readonly social: number;
  readonly chill: number;
  readonly age: number;
  readonly palette: Palette;
}

/** Tint of each lamp at full strength. */
const lamps = {
  sodium: { a: 0.01, b: 0.1 },
  tungsten: { a: 0.02, b: 0.06 },
  moon: { a: -0.01, b: -0.06 },
  led: { a: -0.02, b: -0.03 },
} as const satisfies { readonly [lamp: string]: Tint };

/**
 * One salt for each pseudorandom value that is derived from the hash of the nara's soul and name.
 */
const salts = {
  lamp: 0x1a11a7ed,
  hue: 0xa2c2a1,
  harmony: 0x51ed270b,
  jitter: 0xc0ffee,
  direction: 0xbadc0de,
} as const;

/** Returns the named pseudorandom value in [0, 1], which is deterministic for a given nara. */
type Draw = (value: keyof typeof salts) => number;

/** The uptime at which `age` is 1: 30 days. */
const maxAgeS = 2_592_000;
const goldenAngle = 137.50776405003785;

export function auraOf(source: AuraSource): Aura {
  const hash = fnv1a32(utf8(source.soulText + source.name));
  const draw: Draw = (value) => mixBits(hash ^ salts[value]) / 0xffffffff;
  const traits = auraTraitsOf(source);
  const tint = tintOf(traits, draw);
  const primary = primaryColour(
    traits,
    wrapHue((hash % 360) + fraction(draw("hue")) * goldenAngle),
  );
  const secondary = secondaryColour(traits, primary, draw);
  return { primary: tintedHex(primary, tint), secondary: tintedHex(secondary, tint) };
}

function auraTraitsOf({ personality, uptimeS }: AuraSource): AuraTraits {
  const { agreeableness, sociability, chill } = personality;
  const uptime = Number(BigInt.asUintN(64, BigInt(Math.trunc(uptimeS))));
  return {
    agreeable: clamp(agreeableness / 100, 0, 1),
    social: clamp(sociability / 100, 0, 1),
    chill: clamp(chill / 100, 0, 1),
    age: clamp(Math.log1p(uptime) / Math.log1p(maxAgeS), 0, 1),
    palette: paletteOf(sociability, chill),
  };
}

function paletteOf(sociability: number, chill: number): Palette {
  if (sociability > 70 && chill < 40) {
    return "neon";
  }
  if (chill > 70) {
    return "noir";
  }
  if (sociability < 40) {
    return "cool";
  }
  return sociability > 60 && chill > 40 ? "warm" : "plain";
}

function tintOf(traits: AuraTraits, draw: Draw): Tint {
  const { agreeable, chill, age } = traits;
  const lamp = lamps[lampOf(traits, draw("lamp"))];
  const neutral = 0.35 + 0.45 * agreeable;
  const strength =
    clamp(0.12 + 0.55 * age + 0.15 * (1 - chill), 0.08, 0.8) * (1 - 0.55 * agreeable);
  return {
    a: (lamp.a - lamp.a * neutral) * strength,
    b: (lamp.b - lamp.b * neutral) * strength,
  };
}

function lampOf({ social, chill, age, palette }: AuraTraits, drawn: number): keyof typeof lamps {
  const warmBonus = { warm: 0.15, noir: 0.08, cool: 0, neon: 0, plain: 0 }[palette];
  const coolBonus = { warm: 0, noir: 0, cool: 0.15, neon: 0.1, plain: 0 }[palette];
  const warm = clamp(0.55 * age + 0.35 * chill + 0.1 * (1 - social), 0, 1);
  const cool = clamp(0.55 * social + 0.25 * (1 - chill) + 0.2 * (1 - age), 0, 1);
  if (clamp(warm + warmBonus, 0, 1) >= clamp(cool + coolBonus, 0, 1)) {
    return drawn < 0.25 + 0.35 * age ? "sodium" : "tungsten";
  }
  return drawn < 0.2 + 0.25 * (1 - age) ? "moon" : "led";
}

function primaryColour({ social, chill, palette }: AuraTraits, hue: number): OklchColour {
  const plain = {
    lightness: 0.52 + 0.18 * chill - 0.06 * social,
    chroma: 0.06 + 0.22 * social + 0.05 * (1 - chill),
    hue,
  };
  const { lightness, chroma, hue: turned } = withPalette(palette, plain);
  return { lightness: clampLightness(lightness), chroma: clamp(chroma, 0.02, 0.4), hue: turned };
}

function withPalette(palette: Palette, { lightness, chroma, hue }: OklchColour): OklchColour {
  switch (palette) {
    case "warm":
      return { lightness, chroma, hue: wrapHue(hue + 12) };
    case "cool":
      return { lightness, chroma, hue: wrapHue(hue - 12) };
    case "noir":
      return { lightness: lightness - 0.12, chroma: chroma * 0.75, hue };
    case "neon":
      return { lightness: lightness + 0.04, chroma: chroma * 1.18, hue };
    case "plain":
      return { lightness, chroma, hue };
  }
}

/**
 * Computes the secondary colour. Its hue is offset from the primary hue by a colour-harmony angle,
 * which tends to be smaller for agreeable naras. It is also distinctly lighter or darker than the
 * primary colour.
 */
function secondaryColour(
  { agreeable, social, chill }: AuraTraits,
  primary: OklchColour,
  draw: Draw,
): OklchColour {
  const angle = harmonyAngle(agreeable, draw("harmony")) + (draw("jitter") - 0.5) * 14;
  const distance = 0.1 + 0.06 * (1 - chill) + (social > 0.65 ? 0.03 : 0);
  const step = draw("direction") > 0.5 ? distance : -distance;
  const wanted = primary.lightness + step;
  const lightness = wanted < 0.18 || wanted > 0.88 ? primary.lightness - step : wanted;
  return {
    lightness: clampLightness(lightness),
    chroma: clamp(primary.chroma * (0.78 + 0.44 * (1 - social)), 0.02, 0.38),
    hue: wrapHue(primary.hue + angle),
  };
}

function harmonyAngle(agreeable: number, drawn: number): number {
  if (agreeable >= 0.75) {
    return drawn < 0.85 ? 28 : 150;
  }
  if (agreeable >= 0.45) {
    return drawn < 0.55 ? 150 : 28;
  }
  return drawn < 0.4 ? 120 : 180;
}

const clampLightness = (lightness: number) => clamp(lightness, 0.18, 0.88);

const fraction = (x: number) => x - Math.floor(x);

function wrapHue(degrees: number): number {
  const turned = degrees % 360;
  return turned < 0 ? turned + 360 : turned;
}

/** FNV-1a, 32 bits (Fowler, Noll, Vo). */
function fnv1a32(bytes: Uint8Array): number {
  let hash = 0x811c9dc5;
  for (const byte of bytes) {
    hash = Math.imul(hash ^ byte, 0x01000193);
  }
  return hash >>> 0;
}

/** Mixes the bits of a 32-bit integer. */
function mixBits(seed: number): number {
  let x = seed;
  x ^= x >>> 16;
  x = Math.imul(x, 0x7feb352d);
  x ^= x >>> 15;
  x = Math.imul(x, 0x846ca68b);
  x ^= x >>> 16;
  return x >>> 0;
}

export interface OklchColour {
  /** From 0 (black) to 1 (white). */
  readonly lightness: number;
  readonly chroma: number;
  /** Degrees. */
  readonly hue: number;
}

/** A colour shift in OKLab: `a` from green to red, `b` from blue to yellow. */
export interface Tint {
  readonly a: number;
  readonly b: number;
}

interface LinearRgb {
  readonly red: number;
  readonly green: number;
  readonly blue: number;
}

/** Gamut mapping: the maximum number of chroma reductions, and the factor of each. */
const maxTries = 14;
const chromaStep = 0.88;

/**
 * Converts a tinted OKLCH colour to upper-case `#RRGGBB`. If the colour is outside the sRGB gamut,
 * its chroma is reduced while the tint stays unchanged.
 */
function tintedHex(colour: OklchColour, tint: Tint): string {
  const angle = colour.hue * (Math.PI / 180);
  const a = colour.chroma * Math.cos(angle);
  const b = colour.chroma * Math.sin(angle);
  let chromaFactor = 1;
  for (let attempt = 0; attempt < maxTries; attempt++) {
    const rgb = linearRgb(colour.lightness, chromaFactor * a + tint.a, chromaFactor * b + tint.b);
    if (isInGamut(rgb)) {
      return hex(rgb);
    }
    chromaFactor *= chromaStep;
  }
  return hex(linearRgb(colour.lightness, chromaFactor * a + tint.a, chromaFactor * b + tint.b));
}

function linearRgb(lightness: number, a: number, b: number): LinearRgb {
  const l = cube(lightness + 0.3963377774 * a + 0.2158037573 * b);
  const m = cube(lightness - 0.1055613458 * a - 0.0638541728 * b);
  const s = cube(lightness - 0.0894841775 * a - 1.291485548 * b);
  return {
    red: 4.0767416621 * l - 3.3077115913 * m + 0.2309699292 * s,
    green: -1.2684380046 * l + 2.6097574011 * m - 0.3413193965 * s,
    blue: -0.0041960863 * l - 0.7034186147 * m + 1.707614701 * s,
  };
}

const cube = (x: number) => x * x * x;

const isInGamut = ({ red, green, blue }: LinearRgb) =>
  [red, green, blue].every((channel) => channel >= 0 && channel <= 1);

const hex = ({ red, green, blue }: LinearRgb) => `#${byte(red)}${byte(green)}${byte(blue)}`;

/** Applies the sRGB transfer curve to a linear channel, and returns two hexadecimal digits. */
function byte(linear: number): string {
  const x = clamp(linear, 0, 1);
  const encoded = x <= 0.0031308 ? 12.92 * x : 1.055 * x ** (1 / 2.4) - 0.055;
  return Math.round(255 * encoded)
    .toString(16)
    .toUpperCase()
    .padStart(2, "0");
}

/** Returns a nara's own appearance. Only its aura changes, with the uptime. */
export const appearanceOf = (
  {
    soulText,
    name,
    id,
    personality,
  }: Readonly<Record<"soulText" | "name" | "id", string>> & { readonly personality: Personality },
  uptimeS = 0,
): Appearance => ({ id, aura: auraOf({ soulText, name, personality, uptimeS }), personality });
