/** Types of what every nara can see of the others. */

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
