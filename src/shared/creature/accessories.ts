/**
 * Draws the accessory, usually a hat, of a nara's avatar. The accessory shows the nara's trend: a
 * fashion that naras start and join. The protocol identifies a trend's look by one of 18 emojis
 * (docs/reference/protocol/identity.md §8). Each accessory is drawn with the top of the head at (0,
 * 0).
 */

/** The palette of the accessories. Props and the plant in the home scene use it too. */
const paints = {
  red: "#f0605d",
  orange: "#ff9f4a",
  yellow: "#ffd45e",
  green: "#6fcf8b",
  blue: "#62aef5",
  violet: "#a889f0",
  pink: "#ff9ec4",
  cream: "#fff6e4",
  brown: "#c98f5e",
  grey: "#b4b7c6",
  navy: "#2f6fdb",
  forest: "#2fa565",
  magenta: "#d63fa6",
  night: "#565078",
  line: "#4a3558",
};

/** Draws a filled path, which inherits its stroke from the enclosing group. */
export const shape = (paint: keyof typeof paints, path: string): string =>
  `<path d="${path}" fill="${paints[paint]}"/>`;

export const disc = (paint: keyof typeof paints, x: number, y: number, radius: number): string =>
  `<circle cx="${x}" cy="${y}" r="${radius}" fill="${paints[paint]}"/>`;

export const outlined = (shapes: readonly string[]): string =>
  `<g stroke="${paints.line}" stroke-width="1.3" stroke-linejoin="round" stroke-linecap="round">${shapes.join("")}</g>`;

export const stroke = (path: string): string => `<path d="${path}" fill="none"/>`;
const star = "l2.4 5.2 5.6.7-4.1 3.9 1.1 5.6-5-2.8-5 2.8 1.1-5.6-4.1-3.9 5.6-.7z";

const sunglasses = [
  stroke("M-20 6q20-8 40 0"),
  shape("night", "M-16 1h14v4a7 6 0 0 1-14 0zM2 1h14v4a7 6 0 0 1-14 0z"),
];

const accessories: Readonly<Record<string, readonly string[]>> = {
  // Two antennae with sparks.
  "✨": [
    stroke("M-6 4q-1-8-7-12M6 4q1-9 7-14"),
    shape(
      "yellow",
      "M-14-20q1.5 6 7 7-5.5 1-7 7-1.5-6-7-7 5.5-1 7-7zM14-22q1.5 6 7 7-5.5 1-7 7-1.5-6-7-7 5.5-1 7-7z",
    ),
  ],
  "🌈": [
    shape("red", "M-19 5a19 21 0 0 1 38 0z"),
    shape("yellow", "M-14 5a14 16 0 0 1 28 0z"),
    shape("blue", "M-9 5a9 11 0 0 1 18 0z"),
    shape(
      "cream",
      "M-20 10a5 5 0 0 1 0-10 6 6 0 0 1 11 2q9-4 18 0a6 6 0 0 1 11-2 5 5 0 0 1 0 10q-20-5-40 0z",
    ),
  ],
  "🔥": [
    shape("orange", "M0 6c-15 0-15-12-10-19q1 4 4 5-1-9 7-15 0 8 6 12 2-2 2-5C16-7 14 6 0 6z"),
    shape("yellow", "M0 6c-8 0-7-7 0-14 7 7 8 14 0 14z"),
  ],
  // A crown.
  "💎": [
    shape("yellow", "M-14 6l-4-18 10 7 8-14 8 14 10-7-4 18q-14 3-28 0z"),
    shape("blue", "M0-6l4.5 5L0 4l-4.5-5z"),
  ],
  "🍄": [
    shape("red", "M-26 7c0-30 52-30 52 0q-26 7-52 0z"),
    disc("cream", -12, -2, 4),
    disc("cream", 2, -8, 3.5),
    disc("cream", 14, 1, 3),
  ],
  // A wizard's hat.
  "☄️": [
    shape("violet", "M-24 7q9-4 11-9Q-6-26 16-22 7-16 13-2q2 5 11 9-24 6-48 0z"),
    shape("yellow", `M0-11${star}`),
  ],
  // A beret.
  "🎨": [stroke("M-1-11l2-5"), shape("red", "M-17 8C-36-4-8-16 12-10 30-4 22 5 15 5Q0 3-17 8z")],
  // A jester's cap.
  "🎭": [
    shape("violet", "M0 4-16 8q0-14-10-12C-20-20-2-16 0 4z"),
    shape("green", "M0 4l16 4q0-14 10-12C20-20 2-16 0 4z"),
    disc("yellow", -26, -2, 3.2),
    disc("yellow", 26, -2, 3.2),
  ],
  // A knitted cap.
  "🧶": [
    shape("blue", "M-18 5c0-24 36-24 36 0z"),
    shape("cream", "M-20 3q20-6 40 0l1 7q-21-6-42 0z"),
    disc("pink", 0, -16, 5.5),
  ],
  // A director's cap.
  "🎬": [
    shape("green", "M-18 8c-2-26 36-26 35-2z"),
    shape("cream", "M2 5q16-7 29 2-14 4-29-2z"),
    disc("cream", 0, -13, 2.2),
  ],
  // A singer's quiff.
  "🎤": [shape("night", "M-17 9C-22-8-4-20 12-15q8 2 11-3C28-4 16 2 17 8 6 0-6 2-17 9z")],
  "🎧": [
    shape("night", "M-25 14c0-32 50-32 50 0h-4c0-26-42-26-42 0z"),
    shape("pink", "M-29 10q5-5 10 1l-2 12q-6 4-10-2zM29 10q-5-5-10 1l2 12q6 4 10-2z"),
  ],
  // A top hat with piano keys.
  "🎹": [
    shape("night", "M-12 2l-2-22q14-4 28 0L12 2zM-22 3q22-4 44 0 0 8-22 5-22 3-22-5z"),
    shape("cream", "M-12.7-6h25.4L12 1h-24z"),
    stroke("M-7-6v4M-2.5-6v4M2.5-6v4M7-6v4"),
  ],
  // A trilby.
  "🎷": [
    shape("brown", "M-14 3q0-19 7-18l7 2 7-2q7-1 7 18zM-26 2q26 2 52 0-4 9-26 7Q-22 11-26 2z"),
    shape("red", "M-13.8-3q14 2 27.6 0l.2 6h-28z"),
  ],
  // A mohawk.
  "🎸": [shape("pink", "M-12 7l-10-15 11 4-1-15 9 10 5-14 5 14 9-8-3 13 9-2-10 13Q0 1-12 7z")],
  // A bow.
  "🎻": [shape("red", "M0 1C-22-22-28 18 0 1 22-22 28 18 0 1z"), disc("pink", 0, 1, 4)],
  // A party hat.
  "🎺": [
    shape("yellow", "M-13 5 0-20 13 5Q0 10-13 5z"),
    shape("red", "M-9-3 5-11l2.5 5L-12 4z"),
    disc("blue", 0, -20, 3.5),
  ],
  "🥁": [
    shape("red", "M-15-11V4q15 7 30 0v-15z"),
    stroke("M-15-9l6 15 9-12 9 12 6-15"),
    shape("cream", "M-15-11c0-7 30-7 30 0 0 6-30 6-30 0z"),
  ],
};

/**
 * Returns the SVG of the accessory, or "" if `trendEmoji` is "" (no trend). Unknown emojis get
 * sunglasses, as in the reference implementation.
 */
export function drawAccessory(trendEmoji: string): string {
  if (trendEmoji === "") return "";
  return outlined(
    (Object.hasOwn(accessories, trendEmoji) && accessories[trendEmoji]) || sunglasses,
  );
}
