/**
 * Defines and draws the expressions of a creature, the SVG avatar of a nara.
 *
 * A creature has no mouth, so it shows its mood with its eyes, cheeks and posture. The expression
 * also depends on its temper, one of four character types that are derived from the nara's
 * personality.
 */
import type { Personality } from "../../app/view/view.ts";

export type Temper = "calm" | "shy" | "proud" | "lively";

export const temperOf = ({ agreeableness, sociability, chill }: Personality): Temper => {
  if (chill >= 70) return "calm";
  if (sociability < 40) return "shy";
  return agreeableness < 40 ? "proud" : "lively";
};

/**
 * The moods that can be drawn. `stirring` means half asleep: the user has touched a sleeping
 * creature, or the creature yawns.
 */
export const moods = [
  "awake",
  "happy",
  "laughing",
  "startled",
  "sulking",
  "asleep",
  "stirring",
] as const;
export type Mood = (typeof moods)[number];

/**
 * The SVG of the left eye, centred on (0, 0), with +x pointing towards the other eye. The right eye
 * is mirrored.
 */
const eyeShapes = {
  open: (ink) => openEye(ink, 4, 5.2),
  large: (ink) => openEye(ink, 4.7, 5.9),
  small: (ink) => openEye(ink, 3.4, 4.4),
  browed: (ink) => `${openEye(ink, 3.8, 5)}${line("M-3.4-8q3-2.2 6-.9", ink, 1.3)}`,
  round: (ink) => openEye(ink, 4.2, 4.2),
  drowsy: (ink) =>
    `<path d="M-4.2-2h8.4v1.4a4.2 5 0 0 1-8.4 0z" fill="${ink}"/>${line("M-5-2.2q5-1.6 10 0", ink, 1.7)}`,
  staring: (ink) =>
    `<ellipse rx="6" ry="7" fill="#fff" stroke="${ink}" stroke-width="1.2"/><circle r="2.5" fill="${ink}"/>`,
  cross: (ink) => `<path d="M-4.4-2.4L4.4.4a4.5 4.6 0 0 1-8.8-2.8z" fill="${ink}"/>`,
  sad: (ink) => `<path d="M-4.2 0l8.2-3.6A4.4 5.6 0 1 1-4.2 0z" fill="${ink}"/>`,
  smiling: (ink) => line("M-4.4 1.8q4.4-7 8.8 0", ink),
  squeezed: (ink) => line("M-3.8-3.4L3.6 0l-7.4 3.4", ink),
  flat: (ink) => line("M-4.2 1h8.4", ink),
  closed: (ink) => line("M-4.4 1q4.4 4.8 8.8 0", ink),
} satisfies Record<string, (ink: string) => string>;

type EyeShape = keyof typeof eyeShapes;

/** The y position of the highlight, for the eye shapes that have one. */
const glintY: Partial<Record<EyeShape, number>> = {
  open: -2,
  large: -2.2,
  small: -1.6,
  browed: -2,
  round: -1.4,
  drowsy: 0.6,
  sad: 0.4,
};

const openEye = (ink: string, width: number, height: number): string =>
  `<ellipse rx="${width}" ry="${height}" fill="${ink}"/>`;

const line = (path: string, colour: string, width = 2.3): string =>
  `<path d="${path}" fill="none" stroke="${colour}" stroke-width="${width}"/>`;

export interface Expression {
  /** One shape for both eyes, or a pair of [left, right]. */
  readonly eyes: EyeShape | readonly [EyeShape, EyeShape];
  /** The redness of the cheeks, from 0 to 1. */
  readonly blush?: number;
  /** The offset of the face, to the right and down. */
  readonly turn?: readonly [x: number, y: number];
  /** The vertical scale of the body. A taller body also gets thinner. */
  readonly stretch?: number;
  /** The rotation of the body, in degrees clockwise. */
  readonly tilt?: number;
  readonly drop?: "tear" | "sweat";
}

const expressions: Readonly<Record<Mood, Readonly<Record<Temper, Expression>>>> = {
  awake: {
    calm: { eyes: "round", blush: 0.4, turn: [0, 3], stretch: 0.98 },
    shy: { eyes: "small", blush: 0.6, turn: [0, 2] },
    proud: { eyes: "browed", blush: 0.2, turn: [0, -2] },
    lively: { eyes: "large", blush: 0.4 },
  },
  happy: {
    calm: { eyes: "smiling", blush: 0.45, stretch: 0.97 },
    shy: { eyes: "smiling", blush: 0.9, turn: [-3, 3], tilt: -4 },
    proud: { eyes: ["browed", "smiling"], blush: 0.45, turn: [2, -3], stretch: 1.04 },
    lively: { eyes: "smiling", blush: 0.6, turn: [0, -2], stretch: 1.05 },
  },
  laughing: {
    calm: { eyes: "smiling", blush: 0.6, turn: [0, -3], tilt: 5 },
    shy: { eyes: "squeezed", blush: 0.9, turn: [0, 4], stretch: 0.92 },
    proud: { eyes: "smiling", blush: 0.5, turn: [3, -6], tilt: -7, stretch: 1.04 },
    lively: { eyes: "squeezed", blush: 0.7, turn: [0, -2], tilt: 7, drop: "tear" },
  },
  startled: {
    calm: { eyes: "open", stretch: 1.03 },
    shy: { eyes: "staring", blush: 0.5, stretch: 0.9, drop: "sweat" },
    proud: { eyes: ["staring", "open"], turn: [0, -3], stretch: 1.07, tilt: -4 },
    lively: { eyes: "staring", turn: [0, -2], stretch: 1.12 },
  },
  sulking: {
    calm: { eyes: "flat", turn: [-4, 2], stretch: 0.95 },
    shy: { eyes: "sad", blush: 0.6, turn: [-4, 5], stretch: 0.9, drop: "tear" },
    proud: { eyes: "closed", turn: [9, -6], stretch: 1.05, tilt: -8 },
    lively: { eyes: "cross", blush: 0.7, turn: [-7, 1], stretch: 0.95, tilt: -5 },
  },
  asleep: {
    calm: { eyes: "closed", blush: 0.5, turn: [0, 3], stretch: 0.86 },
    shy: { eyes: "closed", blush: 0.7, turn: [-4, 6], stretch: 0.88 },
    proud: { eyes: "closed", blush: 0.4, stretch: 0.94 },
    lively: { eyes: "closed", blush: 0.5, turn: [3, 2], stretch: 0.88, tilt: 8 },
  },
  stirring: {
    calm: { eyes: ["closed", "drowsy"], blush: 0.5, turn: [0, 2], stretch: 0.9 },
    shy: { eyes: ["small", "closed"], blush: 0.9, turn: [-2, 4], stretch: 0.9 },
    proud: { eyes: ["closed", "cross"], blush: 0.4, stretch: 0.97 },
    lively: { eyes: "smiling", blush: 0.7, stretch: 0.95, tilt: -6 },
  },
};

export const expressionOf = (mood: Mood, personality: Personality): Expression =>
  expressions[mood][temperOf(personality)];

/**
 * Draws the eyes and cheeks, centred on (0, 0). The page animates them by class: it moves `gaze` to
 * look around, and flattens each `eye` to blink.
 *
 * @param eyeX half the distance between the eyes
 */
export function drawFace(expression: Expression, eyeX: number, ink: string): string {
  const { eyes, blush = 0, drop } = expression;
  const pair = (typeof eyes === "string" ? [eyes, eyes] : eyes).map((shape, index) => {
    const side = index === 0 ? -1 : 1;
    const y = glintY[shape];
    const glint = y === undefined ? "" : `<circle cx="-1.2" cy="${y}" r="1.45" fill="#fff"/>`;
    const eye = `<g transform="scale(${-side} 1)">${eyeShapes[shape](ink)}</g>${glint}`;
    const cheek = `<ellipse cx="${side * 5.5}" cy="7.6" rx="4.6" ry="2.8" fill="#ffa3b8" opacity="${blush && 0.65 + blush * 0.35}"/>`;
    const lid = y === undefined ? "" : ' class="eye"';
    return `<g transform="translate(${side * eyeX})">${cheek}<g${lid}>${eye}</g></g>`;
  });
  const position = drop === "tear" ? `${eyeX + 6} 3` : `${eyeX + 11} -15`;
  const water = `<path transform="translate(${position})" d="M0 0c4.6 6 2.6 8.4 0 8.4S-4.6 6 0 0z" fill="#dff4ff" stroke="#4f93c9" stroke-width="1"/>`;
  return `<g class="gaze">${pair.join("")}${drop === undefined ? "" : water}</g>`;
}
