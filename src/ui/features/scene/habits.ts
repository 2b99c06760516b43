/**
 * The idle animations ("habits") of the user's nara, and its mood while it is idle. Habits play
 * between scenes, which are animations of recent events. To save battery, a habit moves the body
 * only briefly.
 */

import { clamp } from "../../../nara/base/clamp.ts";
import type { Mood, Temper } from "../../../shared/creature/face.ts";
import type { RecentLines } from "../../naras/spoken-lines.ts";
import type { News, Spoken } from "./scenes.ts";
import type { Stage } from "./stage.ts";

export type Habit = "notice-person" | keyof Spoken["habits"];

/** The interval between two habits. */
export const habitIntervalMs = 45_000;
export const habitDurationMs = 2400;
const movementDurationMs = 900;
/** The movement is rendered as only six frames. The last frame stays until the habit ends. */
const framesAtMs = [150, 300, 450, 600, 750, movementDurationMs];

/**
 * Selects the next habit in rotation.
 *
 * @param hour the user's local hour, from 0 to 23.
 * @param count the number of habits played so far.
 */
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
  const { mood, frames } = habitAnimations[habit];
  stage.move(body, frames, { atMs: 0, durationMs: movementDurationMs });
  stage.feel(body, mood, { atMs: 0, durationMs: habitDurationMs });
  // Look to the upper right, where the sun or the moon is drawn.
  if (habit === "look-at-the-sky") stage.look(body, { x: stage.width, y: 0 }, 0);
  stage.say(body, recentLines.take(lines), { atMs: 0, durationMs: habitDurationMs });
  stage.showOnlyAt(framesAtMs);
};

const poses = (...between: readonly string[]): Keyframe[] =>
  ["none", ...between, "none"].map((transform) => ({ transform }));

const habitAnimations: Readonly<
  Record<Habit, { readonly mood: Mood; readonly frames: Keyframe[] }>
> = {
  "notice-person": {
    mood: "happy",
    frames: poses("scale(1.2, 1.08)", "scale(1.1, 1.2)", "scale(1.15)"),
  },
  doze: { mood: "asleep", frames: poses("scale(1.03, 0.96)") },
  hum: { mood: "happy", frames: poses("rotate(6deg)", "rotate(-6deg)") },
  "look-at-the-sky": { mood: "awake", frames: poses("rotate(8deg)", "rotate(8deg)") },
  stretch: { mood: "stirring", frames: poses("scale(1.12, 0.82)", "scale(0.88, 1.18)") },
};

// The "spirits" of the user's nara are a value from −1 (hurt) to 1 (delighted) that determines its
// mood between scenes. The user's touches and the neighbours' actions change the value, and it
// decays exponentially towards 0. It is local to the page and does not affect the nara's behaviour
// on the network.

/** The half-life of the decay towards 0. */
const halfLifeMs = 15_000;

export const createSpirits = () => {
  let level = 0;
  let sinceMs = 0;
  const at = (nowMs: number): number => level * 0.5 ** (Math.max(0, nowMs - sinceMs) / halfLifeMs);
  return {
    /** Adds `delta` to the current spirits. A positive value improves the mood. */
    change(delta: number, nowMs: number): void {
      level = clamp(at(nowMs) + delta, -1, 1);
      sinceMs = nowMs;
    },
    at,
  };
};

const pleasant: readonly News["type"][] = [
  "howdy",
  "letter",
  "wave",
  "stamp",
  "checkpoint",
  "postcard-home",
  "postcard-carried",
];

/** Returns how much an activity that involves the user's nara changes its spirits. */
export const spiritsChangeOf = (news: News, myName: string, temper: Temper): number => {
  if (news.type === "tease" && news.target === myName) return temper === "lively" ? 0.2 : -0.5;
  if (news.type === "game")
    return { won: 0.1, forfeited: 0, drawn: 0, lost: -0.2 }[news.game.outcome];
  return pleasant.includes(news.type) ? 0.1 : 0;
};

export const moodOf = (spirits: number): Mood =>
  spirits < -0.25 ? "sulking" : spirits > 0.5 ? "happy" : "awake";
