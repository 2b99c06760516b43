/**
 * The publicly visible attributes of a nara. This file has no imports, so that the UI can use it
 * without bundling the rest of the nara.
 */

/**
 * The two colours of a nara.
 *
 * @category View
 */
export interface Aura {
  /** Upper-case `#RRGGBB`, or "" if unknown. */
  readonly primary: string;
  readonly secondary: string;
}

/**
 * Three traits from 0 to 99 (docs/reference/protocol/identity.md §3). Peers may also send 100.
 *
 * @category View
 */
export interface Personality {
  readonly agreeableness: number;
  readonly sociability: number;
  readonly chill: number;
}

/**
 * What a nara is drawn from. Statuses, cards, caches, views and pictures all extend it, and
 * identity/appearance-schema.ts parses it.
 *
 * @category View
 */
export interface Appearance {
  /**
   * The id that the nara claims, which determines its shape, or "" if unknown. It is not
   * authenticated, so identify a nara by its key.
   */
  readonly id: string;
  readonly aura: Aura;
  readonly personality: Personality;
}

export const unknownAppearance: Appearance = {
  id: "",
  aura: { primary: "", secondary: "" },
  personality: { agreeableness: 0, sociability: 0, chill: 0 },
};

/** Returns the appearance alone, without the other fields of the record that has it. */
export const appearanceIn = ({ id, aura, personality }: Appearance): Appearance => ({
  id,
  aura,
  personality,
});

/**
 * A group of naras that are close to each other in the network.
 *
 * @category View
 */
export interface Barrio {
  readonly name: string;
  readonly emoji: string;
}

/**
 * The online state of a nara.
 *
 * @category View
 */
export type OnlineState = "ONLINE" | "OFFLINE" | "MISSING";

/** Parses an online state. Returns undefined for any other text. */
export const parseOnlineState = (text: string): OnlineState | undefined =>
  text === "ONLINE" || text === "OFFLINE" || text === "MISSING" ? text : undefined;

/**
 * Returns the name of the trend (a fashion that other naras can join) that `founder` started
 * (docs/reference/protocol/tables/trends.json).
 */
export const trendNameOf = (founder: string): string => `${founder}-style`;

export const founderOf = (trend: string): string => trend.replace(/-style$/, "");
