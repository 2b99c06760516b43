/**
 * The seven fictional characters that the residents of a village play
 * (docs/explanation/interface.md). The first resident in the village's list plays the first
 * character, and so on.
 */
export const characters = ["pim", "oda", "bram", "fen", "ivo", "lumi", "zuzu"] as const;

/**
 * One of the seven story characters that residents play.
 *
 * @category View
 * @useDeclaredType
 */
export type CharacterId = (typeof characters)[number];

/** Returns the character's display name, which is the same in all languages. */
export const characterName = (character: CharacterId): string =>
  character.charAt(0).toUpperCase() + character.slice(1);

/**
 * Returns the character that the named nara plays, or undefined if it is not among the first seven
 * residents.
 *
 * @param residents all residents of one village, in the server's order
 */
export const findCharacter = (
  residents: readonly { readonly name: string }[],
  name: string,
): CharacterId | undefined => characters[residents.findIndex((resident) => resident.name === name)];

/**
 * The tease topics of each fictional character that a resident can play (pim, oda and so on). The
 * topic is sent as the tease's reason. Other implementations display the bare word, and this UI
 * shows a joke for it (src/locales/en/resident-lines.ts).
 */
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
