/** Puts the facts of an event into the words of a language. */

import type { EventFacts } from "../nara/events/event-facts.ts";
import {
  hasQuips,
  type JokeSource,
  jokeIndexOf,
  type Quips,
  withTarget,
} from "../nara/events/quips.ts";

/** The facts that a sentence can mention. With these values, it yields only its fixed words. */
export const blankFacts = { actor: "", target: "", observer: "", signers: 0, serviceKind: "" };

export type EventSentences = Readonly<
  Record<EventFacts["type"], (facts: typeof blankFacts) => string>
>;

/** Returns the sentence for an event. It contains the real names of the naras. */
export const describeEvent = (sentences: EventSentences, facts: EventFacts): string =>
  sentences[facts.type]({ ...blankFacts, ...facts });

export interface Jokes {
  readonly quips: Quips;
  /** Replaces the quips for the reason `random`. */
  readonly plain: readonly string[];
  /** The residents' jokes by topic. Undefined until the page has loaded resident-lines.ts. */
  readonly about?: Readonly<Record<string, string>> | undefined;
}

/** Returns all jokes by the keys of `jokeKeyOf`. */
export const jokesByKey = ({ quips, plain, about = {} }: Jokes): ReadonlyMap<string, string> =>
  new Map([
    ...Object.entries(about),
    ...Object.entries({ ...quips, random: plain }).flatMap(([reason, jokes]) =>
      jokes.map((joke, index) => [`${reason} ${index}`, joke] as const),
    ),
  ]);

/** Returns the joke of a tease, or its bare reason if there is no joke for it. */
export function jokeOf({ quips, plain, about = {} }: Jokes, tease: JokeSource): string {
  const { reason, target } = tease;
  if (!hasQuips(reason)) return (Object.hasOwn(about, reason) && about[reason]) || reason;
  return withTarget((reason === "random" ? plain : quips[reason])[jokeIndexOf(tease)], target);
}
