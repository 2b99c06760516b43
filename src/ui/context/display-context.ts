/**
 * The context that components need to display naras: texts, names, creatures and the time. Unlike
 * the page context, it has no connection to a worker, so it can describe any naras.
 */
import { createContext, useContext } from "solid-js";
import type { OnlineState } from "../../app/view/view.ts";
import type { Catalogue } from "../../locales/catalogue.ts";
import type { CreatureAppearance } from "../../shared/creature/drawing.ts";
import type { Creatures } from "../naras/creatures.ts";
import type { NaraNames } from "../naras/names.ts";

/** What {@link useDisplay} gives a component. */
export interface DisplayContext {
  readonly catalogue: Catalogue;
  readonly names: NaraNames;
  readonly creatures: Creatures;
  /** Returns whether a nara keeps the user's village. Reactive. */
  readonly isKeeper?: (name: string) => boolean;
  /**
   * Returns the look of a nara, or undefined if the nara is unknown. A neighbour's includes its online
   * state. Reactive.
   */
  appearanceOf(
    name: string | undefined,
  ): (CreatureAppearance & { readonly online?: OnlineState | undefined }) | undefined;
  /** The nara's time in Unix milliseconds, updated every second while the page is visible. */
  now(): number;
  /**
   * Paces polling where `now` is not real time: queries that poll ignore their interval, and refetch
   * when this value changes. Reactive.
   */
  readonly pollKey?: () => unknown;
  /** Whether the user prefers reduced motion. */
  readonly reducedMotion: boolean;
}

export const DisplayContextProvider = createContext<DisplayContext>();

export const useDisplay = (): DisplayContext => {
  const display = useContext(DisplayContextProvider);
  if (display === undefined)
    throw new Error("This component is not inside DisplayContextProvider.");
  return display;
};

/** Returns the texts of one topic, in the language of the page. */
export const useTexts = <Topic extends keyof Catalogue>(topic: Topic): Catalogue[Topic] =>
  useDisplay().catalogue[topic];

/**
 * Adds the character to a stored portrait of a resident. Portraits have no character of their own,
 * because they also arrive in letters, where a sender could claim one.
 */
export function withCharacter<Stored extends CreatureAppearance>(
  portrait: Stored,
  appearanceOf: DisplayContext["appearanceOf"],
): Stored {
  const known = appearanceOf(portrait.name);
  return { ...portrait, character: known?.id === portrait.id ? known.character : undefined };
}
