/**
 * The filter of the event log. The nara applies it to its ledger, and the page to the trace, so both
 * find the same events.
 */

import type { Personality } from "../../../nara/base/appearance.ts";
import type { TracedOrigin } from "../../../nara/runtime/trace.ts";
import { type EventActivity, namesOf } from "../../activity/activity.ts";
import { categoryOf, type EventCategory } from "../../base/event-categories.ts";

/** An event matches if it meets all given conditions. */
export interface LogFilter {
  /** By default, pings and heartbeats are left out, except from a search. */
  readonly categories?: readonly string[] | undefined;
  /** The name of a nara that takes part in the event. */
  readonly nara?: string | undefined;
  /** Whether the page is going to search the events. Only it knows the words that they show. */
  readonly isSearch?: boolean | undefined;
  /** Leaves out the events that a page would show with a later time. */
  readonly untilMs?: number | undefined;
}

export type RecalledEvent = EventActivity & {
  /** How the event first arrived. Undefined if that is no longer recorded. */
  readonly arrival: TracedOrigin | undefined;
  /** The trait because of which the nara has not stored the event. */
  readonly objection?: keyof Personality | undefined;
};

export const matchesCategory = (
  category: EventCategory,
  { categories, isSearch = false }: LogFilter,
): boolean => categories?.includes(category) ?? (isSearch || category !== "ping");

export const matchesFilter = (event: RecalledEvent, filter: LogFilter): boolean =>
  matchesCategory(categoryOf(event), filter) &&
  (filter.nara === undefined || namesOf(event).includes(filter.nara));
