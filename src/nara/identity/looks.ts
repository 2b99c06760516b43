/** What everybody can see of a nara. The page imports this file, so it imports nothing. */

export interface Aura {
  /** `#RRGGBB` in upper case; "" if unknown. */
  readonly primary: string;
  readonly secondary: string;
}

/**
 * Each from 0 to 99 (docs/reference/protocol/identity.md §3). Values up to 100 are accepted from other naras.
 */
export interface Personality {
  readonly agreeableness: number;
  readonly sociability: number;
  readonly chill: number;
}

export interface Barrio {
  readonly name: string;
  readonly emoji: string;
}

export type OnlineState = "ONLINE" | "OFFLINE" | "MISSING" | "";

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

/** A trend is named after the nara that started it (docs/reference/protocol/tables/trends.json). */
export const trendNameOf = (founder: string): string => `${founder}-style`;

export const founderOf = (trend: string): string => trend.replace(/-style$/, "");
