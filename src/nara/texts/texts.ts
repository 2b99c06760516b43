/** All texts that a nara and its host make for people (docs/decisions/texts.md). */
import { connectionTexts } from "./en/connection.ts";
import { eventTexts } from "./en/events.ts";
import { hostTexts } from "./en/host.ts";
import { quips } from "./en/quips.ts";
import { refusalTexts } from "./en/refusals.ts";
import { timelineTexts } from "./en/timeline.ts";

export const english = {
  events: eventTexts,
  quips,
  timeline: timelineTexts,
  refusals: refusalTexts,
  host: hostTexts,
  connection: connectionTexts,
};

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
