/**
 * The spirits of my nara follow the attention that it gets and what neighbours do. They decide its mood between
 * scenes. Nobody else learns about them, and they change neither buzz nor chattiness.
 */
import { clamp } from "../../../shared/clamp.ts";
import type { Mood, Temper } from "../../../shared/creature/face.ts";
import type { News } from "./scenes.ts";

/** From −1 for hurt to 1 for delighted. */
export interface Spirits {
  /** @param by how much better it feels; less than 0 for worse */
  change(by: number, nowMs: number): void;
  at(nowMs: number): number;
}

/** In this time, the spirits go half of the way back to 0. */
const halfLifeMs = 15_000;

export const createSpirits = (): Spirits => {
  let level = 0;
  let sinceMs = 0;
  const at = (nowMs: number): number => level * 0.5 ** (Math.max(0, nowMs - sinceMs) / halfLifeMs);
  return {
    change(by, nowMs) {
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
