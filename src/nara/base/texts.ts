/** All texts that a nara and its host make for people (docs/explanation/texts.md). */
import * as english from "../../locales/en/nara.ts";

export { english };
export type Texts = typeof english;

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
