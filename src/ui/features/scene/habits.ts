/**
 * What my nara does while nothing happens. Habits follow the time of day, and never claim that
 * something happened. The body moves only for a moment, which saves the battery, and a word stays longer.
 */

import { clamp } from "../../../shared/clamp.ts";
import type { Mood, Temper } from "../../../shared/creature/face.ts";
import type { RecentLines } from "../../base/spoken-lines.ts";
import type { News, Spoken } from "./scenes.ts";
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

// The spirits of my nara follow the attention that it gets and what neighbours do. They decide its mood
// between scenes. Nobody else learns about them, and they change neither buzz nor chattiness.

/** From −1 for hurt to 1 for delighted. */

/** In this time, the spirits go half of the way back to 0. */
const halfLifeMs = 15_000;

export const createSpirits = () => {
  let level = 0;
  let sinceMs = 0;
  const at = (nowMs: number): number => level * 0.5 ** (Math.max(0, nowMs - sinceMs) / halfLifeMs);
  return {
    /** @param by how much better it feels; less than 0 for worse */
    change(by: number, nowMs: number): void {
      level = clamp(at(nowMs) + by, -1, 1);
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

/** How much a piece of news about my nara changes its spirits. */
export const spiritsChangeOf = (news: News, myName: string, temper: Temper): number => {
  if (news.type === "tease" && news.target === myName) return temper === "lively" ? 0.2 : -0.5;
  if (news.type === "game")
    return { won: 0.1, forfeited: 0, drawn: 0, lost: -0.2 }[news.game.outcome];
  return pleasant.includes(news.type) ? 0.1 : 0;
};

export const moodOf = (spirits: number): Mood =>
  spirits < -0.25 ? "sulking" : spirits > 0.5 ? "happy" : "awake";
