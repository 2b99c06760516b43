/**
 * What my nara does while nothing happens. Habits show its mood and the time of day, and never claim that
 * something happened. The body moves only for a moment, which saves the battery, and a word stays longer.
 */
import type { LinePicker } from "./line-picker.ts";
import type { MoodName } from "./mood.ts";
import type { Spoken, Temper } from "./scenes.ts";
import type { Stage } from "./stage.ts";

export type Habit = "notice-person" | keyof Spoken["habits"];

/** Time between two habits. */
export const habitPauseMs = 40_000;
export const habitLastsMs = 2400;
const movesMs = 1100;
/** Ten frames a second while the body moves, and two while the word disappears. */
const framesAtMs = [
  ...Array.from({ length: movesMs / 100 }, (_, at) => 100 * (at + 1)),
  2100,
  2200,
];

/** @param hour of the person's clock  @param count how many habits came before */
export const habitAt = (mood: MoodName, hour: number, count: number): Habit => {
  const isNight = hour >= 22 || hour < 6;
  const choices: readonly Habit[] = [
    ...(mood === "low" ? (["turn-away"] as const) : []),
    ...(mood === "happy" ? (["hum"] as const) : []),
    "look-at-the-sky",
    isNight ? "doze" : "stretch",
  ];
  return choices[count % choices.length] ?? "stretch";
};

export const playHabit = (
  stage: Stage,
  body: HTMLElement,
  habit: Habit,
  temper: Temper,
  spoken: Spoken,
  nextOf: LinePicker,
): void => {
  const words = habit === "notice-person" ? nextOf(spoken.return[temper]) : spoken.habits[habit];
  stage.move(body, movements[habit], { atMs: 0, lastsMs: movesMs });
  stage.say(body, words, { atMs: 0, lastsMs: habitLastsMs });
  stage.showOnlyAt(framesAtMs);
};

const comeCloser: Keyframe[] = [
  { scale: 1 },
  { scale: "1.2 1.08", offset: 0.2 },
  { scale: "1.1 1.2", offset: 0.3 },
  { scale: 1.15, offset: 0.8 },
  { scale: 1 },
];
const swing: Keyframe[] = [0, 6, -6, 0].map((angle) => ({ rotate: `${angle}deg` }));
/** The sun or the moon stands at the upper right. */
const lean: Keyframe[] = [
  { rotate: "0deg", translate: "0 0" },
  { rotate: "11deg", translate: "5% -3%", offset: 0.25 },
  { rotate: "11deg", translate: "5% -3%", offset: 0.8 },
  { rotate: "0deg", translate: "0 0" },
];
const turnAway: Keyframe[] = [
  { transform: "none" },
  { transform: "scale(-0.9, 0.86)", offset: 0.2 },
  { transform: "scale(-0.9, 0.86)", offset: 0.85 },
  { transform: "none" },
];

const movements: Readonly<Record<Habit, Keyframe[]>> = {
  "notice-person": comeCloser,
  doze: [{ scale: 1 }, { scale: "1.05 0.9" }, { scale: "1.05 0.9" }, { scale: 1 }],
  hum: swing,
  "look-at-the-sky": lean,
  stretch: [{ scale: 1 }, { scale: "1.12 0.82" }, { scale: "0.88 1.18" }, { scale: 1 }],
  "turn-away": turnAway,
};
