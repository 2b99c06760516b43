/** Converts OKLCH colours with a tint to sRGB (docs/reference/protocol/identity.md §5, "Colour"). */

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

/** How often chroma is reduced, and by which factor, until a screen can show the colour. */
const maxTries = 14;
const chromaStep = 0.88;

/**
 * Returns `#RRGGBB` in upper case. If the colour is outside sRGB, its chroma is reduced, but not
 * the tint.
 */
export function tintedHex(colour: OklchColour, tint: Tint): string {
  const angle = colour.hue * (Math.PI / 180);
  const a = colour.chroma * Math.cos(angle);
  const b = colour.chroma * Math.sin(angle);
  let chromaFactor = 1;
  for (let attempt = 0; attempt < maxTries; attempt++) {
    const rgb = linearRgb(colour.lightness, chromaFactor * a + tint.a, chromaFactor * b + tint.b);
    if (isVisible(rgb)) {
      return hex(rgb);
    }
    chromaFactor *= chromaStep;
  }
  return hex(linearRgb(colour.lightness, chromaFactor * a + tint.a, chromaFactor * b + tint.b));
}

export function clamp(value: number, lowest: number, highest: number): number {
  return Math.min(highest, Math.max(lowest, value));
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

const isVisible = ({ red, green, blue }: LinearRgb) =>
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
