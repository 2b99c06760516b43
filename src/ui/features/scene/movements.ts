/**
 * Web Animations keyframes for the naras and objects in a scene, which is a short animation of a
 * recent event. Some keyframes depend on a nara's temper, which is a coarse category of its
 * personality.
 */
import type { Temper } from "../../../shared/creature/face.ts";
import type { Point } from "./stage.ts";

export const moveTo = ({ x, y }: Point): Keyframe => ({
  translate: `${x.toFixed(1)}px ${y.toFixed(1)}px`,
});

/**
 * The minimum distance in pixels between an object's centre and the top edge. It keeps objects
 * visible when the scene has little height.
 */
const minY = 14;

/**
 * Returns a parabolic path whose apex is at most `height` pixels above the straight line between
 * the two points.
 */
export const arc = (from: Point, to: Point, height: number): Keyframe[] =>
  Array.from({ length: 9 }, (_, step) => {
    const progress = step / 8;
    const maxHeight = Math.max(0, (from.y + to.y) / 2 - minY);
    const lift = 4 * Math.min(height, maxHeight) * progress * (1 - progress);
    return {
      ...moveTo({
        x: from.x + (to.x - from.x) * progress,
        y: from.y + (to.y - from.y) * progress - lift,
      }),
      rotate: `${Math.round(progress * 24 - 12)}deg`,
    };
  });

export const pop = ({ x, y }: Point): Keyframe[] => {
  const at = moveTo({ x, y: Math.max(y, minY) });
  return [
    { ...at, scale: 0 },
    { ...at, scale: 1.3, offset: 0.12 },
    { ...at, scale: 1, offset: 0.2 },
    { ...at, scale: 1, offset: 0.9 },
    { ...at, scale: 0 },
  ];
};

export const hop: Keyframe[] = [
  { transform: "none" },
  { transform: "scale(1.12, 0.84)", offset: 0.2 },
  { transform: "translateY(-16%) scale(0.93, 1.1)", offset: 0.5 },
  { transform: "scale(1.1, 0.88)", offset: 0.8 },
  { transform: "none" },
];

/** The movement with which a nara greets, for each temper. */
export const bows: Readonly<Record<Temper, Keyframe[]>> = {
  calm: [{ transform: "none" }, { transform: "rotate(14deg)" }, { transform: "none" }],
  shy: [
    { transform: "none" },
    { transform: "scale(0.8, 0.72) translateY(12%)" },
    { transform: "scale(0.92)" },
    { transform: "none" },
  ],
  proud: [
    { transform: "none" },
    { transform: "scale(0.92, 1.22)" },
    { transform: "scale(0.92, 1.22)" },
    { transform: "none" },
  ],
  lively: [...hop, ...hop.slice(1), ...hop.slice(1)].map(({ transform }) => ({
    transform: transform ?? "none",
  })),
};
export const wave: Keyframe[] = [0, -16, 14, -16, 14, -10, 0].map((angle) => ({
  transform: `rotate(${angle}deg)`,
}));
/** Returns the keyframes of a hand that appears at a point and waves. */
export const wavingHand = (at: Point): Keyframe[] =>
  [0, -25, 20, -25, 20, -25, 20, -25, 0].map((angle) => ({
    ...moveTo({ x: at.x, y: Math.max(at.y, minY) }),
    rotate: `${angle}deg`,
    scale: angle === 0 ? 0 : 1.2,
  }));
export const windUp: Keyframe[] = [
  { transform: "none" },
  { transform: "rotate(-18deg) scale(1.1)" },
  { transform: "rotate(20deg) scale(1.15)" },
  { transform: "none" },
];
export const turnAround: Keyframe[] = [1, 0.2, -1, -0.2, 1].map((width) => ({
  transform: `scaleX(${width})`,
}));
export const shakes: Keyframe[] = [0, -14, 0, -14, 0, -14, 0].map((up) => ({
  transform: `translateY(${up}%)`,
}));
export const stretch: Keyframe[] = [
  { transform: "scale(1.2, 0.6)" },
  { transform: "scale(1.2, 0.6)" },
  { transform: "scale(0.8, 1.35)" },
  { transform: "rotate(6deg)" },
  { transform: "none" },
];

/**
 * The reaction of a teased nara, for each temper. A tease is shown as a thrown pebble. `direction`
 * is 1 if the pebble came from the left, and −1 if it came from the right.
 */
export const flinch: Readonly<Record<Temper, (direction: number) => Keyframe[]>> = {
  // A calm nara barely moves.
  calm: (direction) => [
    { transform: "none" },
    { transform: `rotate(${direction * 3}deg)`, offset: 0.1 },
    { transform: "none" },
  ],
  // A shy nara shrinks and moves aside.
  shy: (direction) => [
    { transform: "none" },
    { transform: `translateX(${direction * 12}%) scale(0.7)`, offset: 0.12 },
    { transform: `translateX(${direction * 12}%) scale(0.62)`, offset: 0.75 },
    { transform: "none" },
  ],
  // A proud nara straightens up.
  proud: (direction) => [
    { transform: "none" },
    { transform: `rotate(${direction * 16}deg)`, offset: 0.1 },
    { transform: "scale(0.96, 1.06)", offset: 0.3 },
    { transform: "none" },
  ],
  // A lively nara shakes with laughter.
  lively: (direction) => [
    { transform: "none" },
    { transform: `rotate(${direction * 18}deg)`, offset: 0.08 },
    ...[1, 0, 1, 0, 1, 0, 1, 0].map((up, step) => ({
      transform: up === 1 ? "scale(1.08, 0.9)" : "scale(0.95, 1.07)",
      offset: 0.2 + step * 0.09,
    })),
    { transform: "none" },
  ],
};
