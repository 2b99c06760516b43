/**
 * The seven characters that the residents of a village play (docs/explanation/residents.md). A
 * character follows from the resident's position in its village, so it needs no message on the
 * wire, and it outlives the resident's soul.
 */

export const characters = ["pim", "oda", "bram", "fen", "ivo", "lumi", "zuzu"] as const;

export type CharacterId = (typeof characters)[number];

/** The short name, which is the same in all languages. */
export const characterName = (character: CharacterId): string =>
  character.charAt(0).toUpperCase() + character.slice(1);

/**
 * @param residents all residents of one village, in the server's order
 * @returns undefined for other naras, and for residents after the seventh
 */
export const findCharacter = (
  residents: readonly { readonly name: string }[],
  name: string,
): CharacterId | undefined => characters[residents.findIndex((resident) => resident.name === name)];
