/** How bodies and things move in scenes: keyframes for the browser. */
import type { Temper } from "../../../shared/creature/face.ts";
import type { Point } from "./stage.ts";

export const moveTo = ({ x, y }: Point): Keyframe => ({
  translate: `${x.toFixed(1)}px ${y.toFixed(1)}px`,
});

/** The centre of a thing stays at least this far below the upper edge. This matters on a small stage. */
const minY = 14;

/** A path through the air, at most `height` px above the straight line at its middle. */
export const arc = (from: Point, to: Point, height: number): Keyframe[] =>
  Array.from({ length: 9 }, (_, step) => {
    const part = step / 8;
    const room = Math.max(0, (from.y + to.y) / 2 - minY);
    const lift = 4 * Math.min(height, room) * part * (1 - part);
    return {
      ...moveTo({ x: from.x + (to.x - from.x) * part, y: from.y + (to.y - from.y) * part - lift }),
      rotate: `${Math.round(part * 24 - 12)}deg`,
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

/** How a nara says hello with its body. */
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
/** A hand that appears at a point and waves. */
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

/** What a teased nara does. @param direction 1 if the pebble came from the left, −1 from the right */
export const flinch: Readonly<Record<Temper, (direction: number) => Keyframe[]>> = {
  // It hardly moves.
  calm: (direction) => [
    { transform: "none" },
    { transform: `rotate(${direction * 3}deg)`, offset: 0.1 },
    { transform: "none" },
  ],
  // It shrinks and moves aside.
  shy: (direction) => [
    { transform: "none" },
    { transform: `translateX(${direction * 12}%) scale(0.7)`, offset: 0.12 },
    { transform: `translateX(${direction * 12}%) scale(0.62)`, offset: 0.75 },
    { transform: "none" },
  ],
  // It draws itself up.
  proud: (direction) => [
    { transform: "none" },
    { transform: `rotate(${direction * 16}deg)`, offset: 0.1 },
    { transform: "scale(0.96, 1.06)", offset: 0.3 },
    { transform: "none" },
  ],
  // It laughs.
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
