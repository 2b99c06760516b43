/** Turns what the user types into search terms, and filters the items of the trace. */

import {
  type LogFilter,
  matchesFilter,
  type SearchTerm,
} from "../../../../app/services/recall/event-filter.ts";
import { blankFacts, jokesByKey } from "../../../../locales/event-wording.ts";
import { plain } from "../../../../locales/phrase.ts";
import { hasWords } from "../../../../nara/codec/written-text.ts";
import { eventCategories } from "../../../../worker/protocol.ts";
import type { LogItem } from "./log-items.ts";
import { messagesKind } from "./log-items.ts";
import { describeItem, describeOutcome, type LogWording } from "./log-wording.ts";

interface SearchDeps extends Pick<LogWording, "texts"> {
  readonly catalogue: Pick<LogWording["catalogue"], "events" | "jokes">;
  readonly names: Pick<LogWording["names"], "namesMatching">;
}

/** Splits a search into words, and looks each one up in the names and texts of the page. */
export function parseSearch(
  text: string,
  { texts, catalogue, names }: SearchDeps,
): readonly SearchTerm[] {
  const sentences = [...Object.entries(catalogue.events), ...Object.entries(texts.reports)];
  const labels = Object.entries(texts.paths);
  const keyedTexts = [
    ...jokesByKey(catalogue.jokes),
    ...Object.entries(texts.remarks),
    ...Object.entries(texts.traits),
    ["heartbeat", texts.heartbeats] as const,
    ...sentences.map(([type, sentence]) => [type, sentence(blankFacts)] as const),
    ...labels.map(([key, label]) => [key, label(blankFacts.actor)] as const),
    ["hearsay", texts.hearsay(plain(""))] as const,
  ];
  return (text.match(/[^\s'’"“”«»():,]+/g) ?? []).map((word) => ({
    word,
    names: names.namesMatching(word),
    keys: keyedTexts.filter(([, shown]) => hasWords(String(shown), word)).map(([key]) => key),
  }));
}

/** Returns whether an item passes the filter. A drop is also found by its reason. */
export function matchesItem(item: LogItem, filter: LogFilter, wording: LogWording): boolean {
  if (item.outcome === "stored") return matchesFilter(item.event, filter);
  const wantsMessages = filter.categories?.includes(messagesKind);
  if (!("reason" in item) && !wantsMessages) return false;
  const terms = (filter.terms ?? []).filter(
    ({ word }) =>
      !hasWords(`${describeItem(item, wording)} ${describeOutcome(item, wording)}`, word),
  );
  // The default filter must hide neither a forged ping nor one whose words have just matched.
  const isWanted = item.outcome === "rejected" || Boolean(filter.terms?.length);
  const { categories = isWanted ? eventCategories : undefined } = filter;
  if (item.event !== undefined) return matchesFilter(item.event, { ...filter, categories, terms });
  const { kind, peer } = item.message;
  return (
    (wantsMessages || (filter.categories?.includes(kind) ?? true)) &&
    (filter.nara === undefined || filter.nara === peer) &&
    terms.every(({ names }) => names.some((name) => name === peer))
  );
}
