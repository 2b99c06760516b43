/**
 * The filter of the event log. The nara applies it to its ledger, and the page to the trace, so both
 * find the same events.
 */

import { hasWords } from "../../../nara/codec/written-text.ts";
import { hasQuips, jokeKeyOf } from "../../../nara/events/quips.ts";
import type { Personality } from "../../../nara/identity/appearance.ts";
import type { TracedOrigin } from "../../../nara/runtime/trace.ts";
import { type EventActivity, namesOf } from "../../activity/activity.ts";
import { categoryOf } from "../../base/event-categories.ts";

/** An event matches if it meets all given conditions. */
export interface LogFilter {
  /** By default, pings and heartbeats are left out, unless there are search terms. */
  readonly categories?: readonly string[] | undefined;
  /** The name of a nara that takes part in the event. */
  readonly nara?: string | undefined;
  readonly terms?: readonly SearchTerm[] | undefined;
}

/**
 * One word of a search. Only the page has the display names, jokes and labels that the user reads,
 * so it looks the word up in them, and adds what they stand for.
 */
export interface SearchTerm {
  readonly word: string;
  /** The real names of the naras that have the word in any of their names. */
  readonly names: readonly string[];
  /** The keys of the texts that contain the word: types of events, paths, jokes, traits and "hearsay". */
  readonly keys: readonly string[];
}

export type RecalledEvent = EventActivity & {
  /** How the event first arrived. Undefined if that is no longer recorded. */
  readonly arrival: TracedOrigin | undefined;
  /** The trait because of which the nara has not stored the event. */
  readonly objection?: keyof Personality | undefined;
};

export const matchesFilter = (
  event: RecalledEvent,
  { categories, nara, terms = [] }: LogFilter,
): boolean =>
  (categories?.includes(categoryOf(event)) ?? (terms.length > 0 || categoryOf(event) !== "ping")) &&
  (nara === undefined || namesOf(event).includes(nara)) &&
  (terms.length === 0 || matchesTerms(event, terms));

function matchesTerms(event: RecalledEvent, terms: readonly SearchTerm[]): boolean {
  const { arrival, objection } = event;
  // One peer may have relayed most of the ledger, so its name counts only together with the path,
  // as in "zine from Pim".
  const sender =
    arrival && "from" in arrival && terms.some(({ keys }) => keys.includes(arrival.path))
      ? arrival.from
      : undefined;
  const names = [...namesOf(event), sender];
  const joke = "reason" in event ? jokeKeyOf(event) : undefined;
  const keys = [
    event.type,
    joke,
    arrival?.path,
    objection,
    event.isHearsay ? "hearsay" : undefined,
  ];
  const written = "reason" in event ? (event.foldedReason ?? event.reason) : "";
  const text = [...names, hasQuips(written) ? "" : written].join(" ");
  return terms.every(
    (term) =>
      term.word === event.id ||
      term.names.some((name) => names.includes(name)) ||
      term.keys.some((key) => keys.includes(key)) ||
      hasWords(text, term.word),
  );
}
