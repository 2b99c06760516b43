/**
 * What my nara does while nothing happens. Habits follow the time of day, and never claim that
 * something happened. The body moves only for a moment, which saves the battery, and a word stays longer.
 */

import type { Mood, Temper } from "../../../shared/creature/face.ts";
import type { RecentLines } from "../../base/recent-lines.ts";
import type { Spoken } from "./scenes.ts";
import type { Stage } from "./stage.ts";

export type Habit = "notice-person" | keyof Spoken["habits"];

/** Time between two habits. */
export const habitPauseMs = 45_000;
export const habitLastsMs = 2400;
const movesMs = 900;
/** Stop motion: six frames while the body moves. The word then stays until the habit ends. */
const framesAtMs = [150, 300, 450, 600, 750, movesMs];

/** @param hour of the person's clock  @param count how many habits came before */
export const habitAt = (hour: number, count: number): Habit => {
  const isNight = hour >= 22 || hour < 6;
  const choices = ["look-at-the-sky", isNight ? "doze" : "stretch", "hum"] as const;
  return choices[count % choices.length] ?? "stretch";
};

export const playHabit = (
  stage: Stage,
  body: HTMLElement,
  habit: Habit,
  temper: Temper,
  spoken: Spoken,
  recentLines: RecentLines,
): void => {
  const lines = habit === "notice-person" ? spoken.return[temper] : spoken.habits[habit];
  const { mood, frames } = ways[habit];
  stage.move(body, frames, { atMs: 0, lastsMs: movesMs });
  stage.feel(body, mood, { atMs: 0, lastsMs: habitLastsMs });
  // The sun or the moon stands at the upper right.
  if (habit === "look-at-the-sky") stage.look(body, { x: stage.width, y: 0 }, 0);
  stage.say(body, recentLines.take(lines), { atMs: 0, lastsMs: habitLastsMs });
  stage.showOnlyAt(framesAtMs);
};

const poses = (...between: readonly string[]): Keyframe[] =>
  ["none", ...between, "none"].map((transform) => ({ transform }));

const ways: Readonly<Record<Habit, { readonly mood: Mood; readonly frames: Keyframe[] }>> = {
  "notice-person": {
    mood: "happy",
    frames: poses("scale(1.2, 1.08)", "scale(1.1, 1.2)", "scale(1.15)"),
  },
  doze: { mood: "asleep", frames: poses("scale(1.03, 0.96)") },
  hum: { mood: "happy", frames: poses("rotate(6deg)", "rotate(-6deg)") },
  "look-at-the-sky": { mood: "awake", frames: poses("rotate(8deg)", "rotate(8deg)") },
  stretch: { mood: "stirring", frames: poses("scale(1.12, 0.82)", "scale(0.88, 1.18)") },
};
