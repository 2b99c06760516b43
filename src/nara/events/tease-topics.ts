/**
 * What each character teases about. A topic is sent as the reason of the tease. Other programs show
 * this word, and the page shows a joke for it (src/locales/en/resident-lines.ts).
 */
import type { CharacterId } from "../identity/characters.ts";

export const topicsByCharacter = {
  pim: ["garden", "roundness", "cake", "hands", "skimming", "moss", "shelf", "gravel"],
  oda: ["clouds", "puddle", "umbrella", "fog", "forecast", "wind", "rainbow", "pressure"],
  bram: ["soup", "tea", "dumpling", "salt", "toast", "simmering", "salad", "lid"],
  fen: ["snail", "exercise", "dancing", "sprint", "hurdles", "medal", "stretching", "lettuce"],
  ivo: ["directions", "roof", "handwriting", "hiding", "north", "landmark", "scale", "shortcut"],
  lumi: ["moon", "glow", "moths", "snoring", "counting", "singing", "wish", "orbit"],
  zuzu: ["socks", "shadow", "echo", "diary", "secrets", "scarecrow", "thread", "corners"],
} as const satisfies Readonly<Record<CharacterId, readonly string[]>>;

export const teaseTopics = Object.values(topicsByCharacter).flat();

export type TeaseTopic = (typeof teaseTopics)[number];
