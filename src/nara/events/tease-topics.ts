/**
 * What residents tease about (docs/explanation/living-scene.md). A topic is sent as the reason of the
 * tease. Other programs show this word, and the page shows a joke for it (src/locales/en/scene.ts).
 */
export const teaseTopics = [
  ...["snoring", "soup", "shadow", "dancing", "roundness", "singing"],
  ...["garden", "hiding", "moon", "snail", "roof", "naps"],
  ...["glow", "puddle", "counting", "socks", "cake", "echo"],
  ...["directions", "diary", "umbrella", "moths", "exercise", "secrets"],
  ...["handwriting", "lateness", "scarecrow", "tea", "hands", "clouds"],
] as const;

export type TeaseTopic = (typeof teaseTopics)[number];
