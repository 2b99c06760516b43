/**
 * Types and helpers for the localised, user-facing texts of a nara and of the program that runs it
 * (docs/how-to/translating.md).
 */
import * as english from "./english.ts";

export { english };
/** The protocol's texts in one language. */
export type Texts = typeof english;

/**
 * Returns the catalogue of the current language. Do not cache the result, because the language can
 * change at runtime.
 */
export type CurrentTexts = () => Texts;

export const alwaysEnglish: CurrentTexts = () => english;

/**
 * A lazily localised value. Store this instead of a string, so that it is always rendered in the
 * current language.
 */
export type Wording<Output = string> = (texts: Texts) => Output;

/** The localised text of one line in the event timeline. */
export interface Words {
  readonly text: string;
  readonly detail: string;
}
