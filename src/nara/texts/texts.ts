/** All texts that a nara and its host make for people (docs/explanation/texts.md). */
import { english, type Texts } from "./en/english.ts";

export { english, type Texts };

/** The texts in the present language. It may change while the nara runs, so do not keep them. */
export type CurrentTexts = () => Texts;

export const alwaysEnglish: CurrentTexts = () => english;

/** Something that is kept, and put into words each time that it is shown. */
export type Wording<Result = string> = (texts: Texts) => Result;

/** The words of one line of the timeline. */
export interface Words {
  readonly text: string;
  readonly detail: string;
}
