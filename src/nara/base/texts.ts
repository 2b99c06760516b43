/** All texts that a nara and its host make for people (docs/explanation/texts.md). */
import * as english from "../../locales/en/nara.ts";

export { english };
export type Texts = typeof english & {
  /** Only texts for a page have it. It gets the details that {@link withDetail} keeps from the person. */
  readonly logDetail?: (detail: string) => void;
};

/**
 * The only way in which a detail from a server, a browser or another nara gets into a refusal. Users of the
 * library read it after the sentence. A person in a page reads only the sentence.
 */
export function withDetail({ logDetail }: Texts, sentence: string, detail: string): string {
  if (detail === "") return sentence;
  if (logDetail === undefined) return `${sentence} (${detail})`;
  logDetail(`${sentence} (${detail})`);
  return sentence;
}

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
