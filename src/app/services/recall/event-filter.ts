/**
 * The filter of the event log. The nara applies it to its ledger, and the page to the trace, so both
 * find the same events.
 */
import { hasWords } from "../../../nara/codec/written-text.ts";
import type { TracedOrigin } from "../../../nara/runtime/trace.ts";
import type { TimelineEntry } from "./event-entries.ts";

/** An event matches if it meets all given conditions. */
export interface LogFilter {
  readonly kinds?: readonly string[] | undefined;
  /** The name of the event's actor or target. */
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
  /** The keys of the texts that contain the word: actions, paths, joke keys and "hearsay". */
  readonly keys: readonly string[];
}

export interface RecalledEvent extends TimelineEntry {
  /** How the event first arrived. Undefined if that is no longer recorded. */
  readonly arrival: TracedOrigin | undefined;
}

export const matchesFilter = (
  event: RecalledEvent,
  { kinds, nara, terms = [] }: LogFilter,
): boolean =>
  (kinds === undefined || kinds.includes(event.kind)) &&
  (nara === undefined || nara === event.actor || nara === event.target) &&
  (terms.length === 0 || matchesTerms(event, terms));

function matchesTerms(event: RecalledEvent, terms: readonly SearchTerm[]): boolean {
  const { action, actor, target, detail, arrival } = event;
  // One peer may have relayed most of the ledger, so its name counts only together with the path,
  // as in "zine from Pim".
  const sender =
    arrival && "from" in arrival && terms.some(({ keys }) => keys.includes(arrival.path))
      ? arrival.from
      : undefined;
  const names = [actor, target, sender];
  const keys = [
    event.isHeartbeat ? "heartbeat" : action,
    detail,
    arrival?.path,
    event.signed ? undefined : "hearsay",
  ];
  const text = [event.text, detail.replace(jokeKey, ""), ...names].join(" ");
  return terms.every(
    (term) =>
      term.word === event.id ||
      term.names.some((name) => names.includes(name)) ||
      term.keys.some((key) => keys.includes(key)) ||
      hasWords(text, term.word),
  );
}

const jokeKey = /^joke-\d+$/;
