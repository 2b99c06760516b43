/**
 * Types and helpers for the localised, user-facing texts of a nara and of the program that runs it
 * (docs/how-to/translating.md).
 */
import * as english from "./english.ts";

export { english };
/** The protocol's texts in one language. */
export type Texts = typeof english & {
  /**
   * Logs the technical details that {@link withDetail} hides from the user. Set only in the web
   * app.
   */
  readonly logDetail?: (detail: string) => void;
};

/**
 * Builds an error message from a localised `sentence` and a technical `detail` that comes from a
 * server, a browser or another nara. In the web app, returns only the sentence and logs the detail.
 * For library users, appends the detail in parentheses.
 *
 * Such details must never reach an error message in any other way.
 */
export function withDetail(
  { logDetail }: Texts,
  sentence: string,
  detail: string | undefined,
): string {
  if (!detail) return sentence;
  if (logDetail === undefined) return `${sentence} (${detail})`;
  logDetail(`${sentence} (${detail})`);
  return sentence;
}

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
