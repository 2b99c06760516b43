import type { Wording, Words } from "../base/texts.ts";

/** A line of the timeline that does not come from an event in the ledger. */
export interface TimelineNote {
  readonly kind: "howdy" | "howdy-sent" | "met" | "trend" | "game" | "checkpoint";
  /** The name of the nara that the line is about; "" for none. */
  readonly about: string;
  readonly icon: string;
  /** Chooses one of the texts in src/locales/en/nara.ts. */
  readonly words: Wording<Words>;
  /** What happened exactly: the result of a game, or what this nara does with a trend. */
  readonly action?: string;
  /** Only games have it: this nara has begun the game. */
  readonly isChallenger?: boolean;
}
