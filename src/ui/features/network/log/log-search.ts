/** Turns what the user types into search terms, and filters the items of the trace. */
import {
  type LogFilter,
  matchesFilter,
  type SearchTerm,
} from "../../../../app/services/recall/event-filter.ts";
import { hasWords } from "../../../../nara/codec/written-text.ts";
import { keyedJokes } from "../../../naras/spoken-lines.ts";
import type { LogItem } from "./log-items.ts";
import { describeItem, describeOutcome, type LogWording } from "./log-wording.ts";

interface SearchDeps extends Pick<LogWording, "texts"> {
  readonly catalogue: Pick<LogWording["catalogue"], "jokes">;
  readonly names: Pick<LogWording["names"], "namesMatching">;
}

/** Splits a search into words, and looks each one up in the names and texts of the page. */
export function parseSearch(
  text: string,
  { texts, catalogue, names }: SearchDeps,
): readonly SearchTerm[] {
  const templates = Object.entries({ ...texts.reports, ...texts.paths, hearsay: texts.hearsay });
  const keyedTexts = [
    ...keyedJokes(catalogue.jokes),
    ["heartbeat", texts.heartbeats] as const,
    ...templates.map(([key, template]) => [key, template("", "")] as const),
  ];
  return (text.match(/[^\s'’"“”«»():,]+/g) ?? []).map((word) => ({
    word,
    names: names.namesMatching(word),
    keys: keyedTexts.filter(([, shown]) => hasWords(shown, word)).map(([key]) => key),
  }));
}

/** Returns whether an item passes the filter. A drop is also found by its reason. */
export function matchesItem(item: LogItem, filter: LogFilter, wording: LogWording): boolean {
  if (item.outcome === "stored") return matchesFilter(item.event, filter);
  const terms = (filter.terms ?? []).filter(
    ({ word }) =>
      !hasWords(`${describeItem(item, wording)} ${describeOutcome(item, wording)}`, word),
  );
  if (item.event !== undefined) return matchesFilter(item.event, { ...filter, terms });
  const { kind, peer } = item.message;
  return (
    (filter.kinds?.includes(kind) ?? true) &&
    (filter.nara === undefined || filter.nara === peer) &&
    terms.every(({ names }) => names.some((name) => name === peer))
  );
}
