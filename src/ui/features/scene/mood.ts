/**
 * The mood of my nara follows the attention that it gets and what neighbours do. The page shows it in
 * its posture and habits. Nobody else learns about it, and it changes neither buzz nor chattiness.
 */
import { clamp } from "../../../shared/clamp.ts";
import type { News, SceneName, Temper } from "./scenes.ts";

/** From −1 for hurt to 1 for delighted. */
export interface Mood {
  /** @param by how much better it feels; less than 0 for worse */
  change(by: number, nowMs: number): void;
  at(nowMs: number): number;
}

/** In this time, the mood goes half of the way back to 0. */
const halfLifeMs = 180_000;

export const createMood = (): Mood => {
  let mood = 0;
  let sinceMs = 0;
  const at = (nowMs: number): number => mood * 0.5 ** (Math.max(0, nowMs - sinceMs) / halfLifeMs);
  return {
    change(by, nowMs) {
      mood = clamp(at(nowMs) + by, -1, 1);
      sinceMs = nowMs;
    },
    at,
  };
};

const pleasant: ReadonlySet<SceneName> = new Set<SceneName>([
  "howdy",
  "social wave",
  "social stamp",
  "checkpoint",
  "game won",
  "postcard-home",
  "postcard-passes",
]);

/** How much a piece of news about my nara changes its mood. */
export const moodChangeOf = ({ name, target }: News, myName: string, temper: Temper): number => {
  if (name === "social tease" && target === myName) return temper === "lively" ? 0.2 : -0.5;
  if (name === "game lost") return -0.2;
  return pleasant.has(name) ? 0.1 : 0;
};

export type MoodName = "low" | "even" | "happy";

export const moodName = (mood: number): MoodName =>
  mood < -0.25 ? "low" : mood > 0.35 ? "happy" : "even";
