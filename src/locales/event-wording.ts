/** Puts events, jokes and failures into the words of a language. */

import { founderOf, trendNameOf } from "../nara/base/appearance.ts";
import type { Failure } from "../nara/base/failure.ts";
import type { EventFacts } from "../nara/events/event-facts.ts";
import { hasQuips, type JokeSource, jokeIndexOf, type Quips } from "../nara/events/quips.ts";
import type { NameResolver, ShownName } from "../shared/display-name.ts";
import { type Phrase, plain, type ShownText, withName } from "./phrase.ts";

const nobody = "" as ShownName;

/** The facts that a sentence can mention, and their defaults. */
const blankFacts = {
  actor: nobody,
  target: nobody,
  observer: nobody,
  isOwnIdea: false,
  signers: 0,
  serviceKind: "",
};

export type EventSentences = Readonly<
  Record<EventFacts["type"], (facts: typeof blankFacts) => Phrase>
>;

/** Returns the sentence for an event. */
export const describeEvent = (
  sentences: EventSentences,
  facts: EventFacts,
  shownName: NameResolver,
): Phrase =>
  sentences[facts.type]({
    ...blankFacts,
    ...facts,
    actor: shownName(facts.actor),
    target: shownName(facts.target ?? ""),
    observer: shownName(facts.observer ?? ""),
  });

/** A text for each code. A failure with a `name` also gets its display name, as `nara`. */
export type FailureTexts<Errors extends Failure> = {
  readonly [Each in Errors as Each["code"]]:
    | string
    | ((error: Each extends { name: string } ? Each & { nara: ShownName } : Each) => ShownText);
};

/** Like `errorText`, for failures that may be about a nara. */
export function describeFailure<Errors extends Failure>(
  texts: NoInfer<FailureTexts<Errors>>,
  error: Errors,
  shownName: NameResolver,
): ShownText {
  const text: unknown = Reflect.get(texts, error.code);
  if (typeof text !== "function") return String(text);
  return text("name" in error ? { ...error, nara: shownName(String(error.name)) } : error);
}

/** Describes the trend that a nara follows, such as `bob-style`. */
export const describeTrend = (
  common: { trend(founder: ShownName | undefined): ShownText },
  { name, trend }: { readonly name: string; readonly trend: string },
  shownName: NameResolver,
): ShownText => common.trend(trend === trendNameOf(name) ? undefined : shownName(founderOf(trend)));

export interface Jokes {
  readonly quips: Quips;
  /** Replaces the quips for the reason `random`. */
  readonly plain: readonly string[];
  /** The residents' jokes by topic. Undefined until the page has loaded resident-lines.ts. */
  readonly about?: Readonly<Record<string, string>> | undefined;
}

/**
 * Returns the joke of a tease, or its bare reason if there is no joke for it. The result is empty if
 * the reason is folded, because the actor has said something else than a joke of ours.
 */
export function jokeOf(
  { quips, plain: withoutTopic, about = {} }: Jokes,
  tease: JokeSource,
  shownName: NameResolver,
): Phrase {
  const { reason, foldedReason, target } = tease;
  if (foldedReason !== undefined) return plain("");
  if (!hasQuips(reason)) return plain((Object.hasOwn(about, reason) && about[reason]) || reason);
  const jokes = reason === "random" ? withoutTopic : quips[reason];
  return withName(jokes[jokeIndexOf(tease)] ?? "", shownName(target));
}
